// Lists the endpoints of the OpenAPI document, and calls them.

import { changed, hasRole, read, send, urlOf } from '../lib/api.mjs';
import { ask } from '../lib/dialog.mjs';
import { span } from '../lib/format.mjs';
import { $, html } from '../lib/html.mjs';
import { choice, cli, head, link, loaded, panel, quiet } from '../lib/parts.mjs';
import { href, route, withQuery } from '../lib/route.mjs';

export const title = 'API';
export const key = 'p';

const contract = () => read('/v1/openapi.json', Infinity);
const quoted = text => `'${text.replaceAll('\'', '\'\\\'\'')}'`;

let reply = null;

function endpoints()
{
    const { paths, components } = contract().data;
    const resolved = parameter => components.parameters[parameter.$ref?.split('/').at(-1)] ?? parameter;
    return Object.entries(paths).flatMap(([path, methods]) => Object.entries(methods).map(([method, model]) => ({
        ...model, path,
        method: method.toUpperCase(),
        parameters: (model.parameters ?? []).map(resolved).filter(parameter => parameter.in !== 'header')
    })));
}

const chosen = () => [route().open, 'getCluster']
    .map(id => endpoints().find(endpoint => endpoint.operationId === id)).find(Boolean);

export function view()
{
    return html`${head(title, 'This console uses only these endpoints. Calls from here are real, and have your role.')}
        ${loaded(contract(), () => explorer(chosen()))}`;
}

function explorer(endpoint)
{
    const entry = ({ operationId, method, path }) => link(href('api/' + operationId),
        html`<span class="method m-${method}">${method}</span><span class="path">${path}</span>`,
        operationId === endpoint.operationId && 'on');
    reply = reply?.id === endpoint.operationId ? reply : null;
    const body = reply ? html`<pre class="json" tabindex="0">${reply.text}</pre>` : quiet('Nothing is sent yet.');
    return html`<div class="explorer"><nav class="calls" aria-label="Endpoints">${endpoints().map(entry)}</nav>
        ${panel(`${endpoint.method} ${endpoint.path}`, form(endpoint), 'needs the role ' + endpoint['x-role'])}
        ${panel('Reply', body, reply?.status)}</div>`;
}

const field = ({ name, description, example, required }) => html`<label class="field"><span><b>${name}</b>
    ${description}</span><input name="${name}" placeholder="${example}" ${required && 'required'}></label>`;

function form(endpoint)
{
    const id = 'call-' + endpoint.operationId;
    const examples = Object.entries(endpoint.requestBody?.content['application/json'].examples ?? {});
    const [name, example] = examples.find(([other]) => other === route().params.example) ?? examples[0] ?? [];
    const values = Object.fromEntries(new FormData($('#' + id) ?? undefined));
    return html`<form class="call-form" id="${id}" data-action="call"><p>${endpoint.summary}
        ${quiet(endpoint.description)}</p>${endpoint.parameters.map(field)}
        ${example && html`${choice('example', 'Example', examples.map(([other]) => other), name)}
        <label class="field">Body<textarea id="body-${name}" name="body" rows="7"
        spellcheck="false">${JSON.stringify(example.value, null, 2)}</textarea></label>`}
        <p><button class="btn primary">Send</button></p>${cli(curl(endpoint, values))}</form>`;
}

function pathOf({ path, parameters }, values)
{
    const query = parameters.filter(parameter => parameter.in === 'query').map(({ name }) => [name, values[name]]);
    return withQuery(path.replace(/{(\w+)}/g, (_, name) => encodeURIComponent(values[name] || name.toUpperCase())),
        Object.fromEntries(query));
}

const curl = (endpoint, values) => ['curl -H "Authorization: Bearer $TOKEN"',
    endpoint.method === 'POST' && '-X POST -H "Idempotency-Key: $(uuidgen)"',
    values.body && '--json ' + quoted(values.body.replace(/\n\s*/g, '')),
    quoted(urlOf(pathOf(endpoint, values)))].filter(Boolean).join(' ');

async function run(endpoint, values)
{
    const startedAt = performance.now();
    try
    {
        const response = await send(endpoint.method, pathOf(endpoint, values), values.body);
        const isStream = response.headers.get('Content-Type') === 'text/event-stream';
        const text = await (isStream ? firstEvent(response) : response.text());
        reply = { text, status: `${response.status} in ${span(Math.round(performance.now() - startedAt))}` };
    }
    catch (error)
    {
        reply = { text: error.message, status: 'no reply' };
    }
    reply.id = endpoint.operationId;
    changed();
}

async function firstEvent(response)
{
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let text = '';
    for (let part = {}; !part.done && !/data: .*\n/.test(text); text += part.value ?? '')
    {
        part = await reader.read();
    }
    await reader.cancel();
    return text;
}

/** The explorer does not know the effect of a request, so each change needs the highest level of confirmation. */
function call(values)
{
    const endpoint = chosen();
    return endpoint.method === 'GET' ? run(endpoint, values) : ask(() => ({
        title: 'Send the request',
        notice: `${endpoint.summary} The other pages show what players will notice; this one cannot.`,
        checks: [[hasRole(endpoint['x-role']), 'You have the role ' + endpoint['x-role']]],
        steps: [`The admin API carries out POST ${pathOf(endpoint, values)}.`],
        keeps: ['Everything, if it refuses the request.'],
        typed: 'POST',
        command: curl(endpoint, values),
        send: () => run(endpoint, values)
    }));
}

export const actions = { call };
