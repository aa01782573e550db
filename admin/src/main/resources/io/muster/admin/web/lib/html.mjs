// The only place where text becomes markup. All values are escaped here.

class Markup
{
    constructor(text)
    {
        this.text = text;
    }
}

function textOf(value)
{
    if (value instanceof Markup)
    {
        return value.text;
    }
    if (Array.isArray(value))
    {
        return value.map(textOf).join('');
    }
    return typeof value === 'boolean' ? '' : String(value ?? '').replace(/[&<>"']/g, c => `&#${c.charCodeAt(0)};`);
}

/** A template whose values are escaped, unless they are templates. Booleans and missing values are left out. */
export const html = (strings, ...values) =>
    new Markup(strings.reduce((all, string, i) => all + textOf(values[i - 1]) + string));

export const $ = (selector, root = document) => root.querySelector(selector);
export const $$ = (selector, root = document) => [...root.querySelectorAll(selector)];

/** Shows markup in an element, and changes as little as possible: focus, selection and typed text remain. */
export function show(element, markup)
{
    const template = document.createElement('template');
    template.innerHTML = textOf(markup);
    updateChildren(element, template.content);
}

function updateChildren(parent, wanted)
{
    const present = [...parent.childNodes];
    const children = [...wanted.childNodes];
    children.forEach((child, i) => present[i] ? update(present[i], child) : parent.append(child));
    present.slice(children.length).forEach(child => child.remove());
}

function update(node, wanted)
{
    if (node.nodeName !== wanted.nodeName || identityOf(node) !== identityOf(wanted))
    {
        node.replaceWith(wanted);
    }
    else if (node.nodeType !== Node.ELEMENT_NODE)
    {
        if (node.data !== wanted.data)
        {
            node.data = wanted.data;
        }
    }
    else if (!node.hasAttribute('data-drawn'))
    {
        updateAttributes(node, wanted);
        updateChildren(node, wanted);
    }
}

/** A button with the focus must not become the button of another action or target. */
const identityOf = node => ['id', 'data-do', 'data-arg'].map(name => node.getAttribute?.(name)).join();

function updateAttributes(element, wanted)
{
    for (const { name, value } of wanted.attributes)
    {
        if (element.getAttribute(name) !== value)
        {
            element.setAttribute(name, value);
            if (name === 'value')
            {
                element.value = value;
            }
        }
    }
    element.getAttributeNames().filter(name => !wanted.hasAttribute(name) && name !== 'open')
        .forEach(name => element.removeAttribute(name));
    if (element.type === 'radio')
    {
        element.checked = wanted.hasAttribute('checked');
    }
}
