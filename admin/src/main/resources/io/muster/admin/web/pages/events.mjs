// Shows the sinks of the event stream, and how far each is behind.

import { read } from '../lib/api.mjs';
import { number, plural, span } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { box, emptyState, head, loaded, state, table } from '../lib/parts.mjs';

export const title = 'Event stream';
export const key = 's';

export function view()
{
    const result = read('/v1/event-stream');
    const lead = result.data?.sinks.length > 0 &&
        `Shipped by ${result.data.shipper ?? 'no node'}; ${plural(result.data.lost, 'event')} announced as lost.`;
    return html`${head(title, lead)}${box(loaded(result, sinks))}`;
}

const stateOf = sink => sink.problem ? [state('failing', 'bad'), ' ', sink.problem] :
    sink.isFull ? state('full', 'warn') : state('up');

const sinks = status => !status.sinks.length ?
    emptyState('The event stream is off', 'No world node has a sink; see docs/reference/events.md.') :
    table('Sinks', [
        ['Sink', sink => sink.sink],
        ['Target', sink => sink.target, 'text p2'],
        ['State', stateOf, 'text'],
        ['Waiting', sink => number(sink.waiting), 'num'],
        ['Behind', sink => sink.waiting ? span(sink.behindMs) : '–', 'num'],
        ['Delivered', sink => number(sink.delivered), 'num p2'],
        ['Failures', sink => number(sink.failures), 'num p2']
    ], status.sinks);
