// Captured messages of a user or an instance.

import { urlOf } from './api.mjs';
import { clock, plain, when } from './format.mjs';
import { html } from './html.mjs';
import { link, quiet } from './parts.mjs';
import { href } from './route.mjs';
import { Schema } from '../sdk/sbe.mjs';

const WAYS = { FROM_PLAYER: '→', TO_PLAYER: '←', PLAYER_CAME: 'connected', PLAYER_WENT: 'disconnected' };
const FIELDS_MAX = 110;
const PAYLOAD_MAX = 600;

/** Returns a promise of a schema of the protocol: muster or samples. */
export const loadSchema = async name => new Schema(await (await fetch(urlOf(`/sdk/${name}.xml`))).text());

let samples = null;
loadSchema('samples').then(schema => samples = schema);

/** Returns the events of a user or instance, and the time since which they are complete. */
export const story = ({ events, sinceMs }) => !sinceMs ?
    html`<p class="quiet">No capture was found. It needs capture.dir within admin.dataDir.</p>` :
    html`<p class="quiet since">Since ${when(sinceMs, false)}. Older: <code>./muster log dump</code></p>
    ${messageList(events)}`;

export function messageList(entries)
{
    return !entries.length ? html`<p class="quiet">The newest files of the captures have none.</p>` :
        html`<ol class="passing">${entries.map(line)}</ol>`;
}

function line({ timeMs, position, way, message })
{
    const { type, instanceId, step, payload, payloadText, input, inputText, event, eventText, ...fields } = message;
    const readable = inputText ?? eventText ?? payloadText;
    const shown = Object.fromEntries(Object.entries(fields).filter(([name]) => !(name + 'Text' in fields)));
    const text = plain(way === 'JOURNAL' || !instanceId ? shown : { instanceId, ...shown }) + ' ' +
        (readable || fields.acknowledgement ? '' : decoded(payload));
    return html`<li>${link(href('replay', { position }), clock(timeMs), 'more')}<span>${WAYS[way]} <b>${type}</b>
        ${quiet(shortened(text, FIELDS_MAX))}
        ${readable && html`<code class="payload">${shortened(readable, PAYLOAD_MAX)}</code>`}</span></li>`;
}

const shortened = (text, lengthMax) => text.length > lengthMax ? text.slice(0, lengthMax) + '…' : text;

/** Of the binary payloads only those of the sample games can be decoded. Others remain hexadecimal. */
function decoded(hex = '')
{
    try
    {
        const { message, ...fields } = samples.decode(Uint8Array.from(hex.match(/../g), pair => parseInt(pair, 16)));
        return message ? `${message}(${plain(fields)})` : hex;
    }
    catch
    {
        return hex;
    }
}
