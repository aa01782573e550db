// The address is the state of a page: #/PAGE/OPEN/PART?PARAMETERS.

export function route()
{
    const [path, query] = location.hash.replace(/^#\/?/, '').split('?');
    const [page, open, part] = path.split('/');
    return {
        page: page || 'overview',
        open: /^[\w-]+$/.test(open ?? '') ? open : undefined,
        part,
        params: Object.fromEntries(new URLSearchParams(query))
    };
}

/** Appends the parameters that have a value. */
export function withQuery(path, params = {})
{
    const query = new URLSearchParams(Object.entries(params).filter(([, value]) => (value ?? '') !== '')).toString();
    return query ? `${path}?${query}` : path;
}

export const href = (path, params) => withQuery('#/' + path, params);

/** Returns the present address with other parameters. */
export const here = params => withQuery(location.hash.split('?')[0] || '#/overview', { ...route().params, ...params });

/** Returns the present address with another detail, or with none. */
export const opening = id => href(route().page + (id ? '/' + id : ''), route().params);
