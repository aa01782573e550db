// Line charts by uPlot. All charts of a page share the crosshair, the legend shows the values, lines differ by their
// dashes as well as their colours, and the arrow keys move the crosshair.

import { clock } from './format.mjs';
import { $, $$, html, show } from './html.mjs';

export const SPANS = { '2m': 120_000, '10m': 600_000, '1h': 3_600_000, '6h': 21_600_000, '24h': 86_400_000 };
export const MARKS = { election: 'L', snapshot: 'S', operation: 'O', deploy: 'B', fault: '!' };

const DASHES = [[], [6, 2], [2, 3]];
const HEIGHT = 150;
const FONT = 'Hyperlegible, sans-serif';

const specs = new Map();
const plots = new Map();

/** Returns the place of a chart with id, title, from, to, times, lines [[name, values]], format, marks and onClick. */
export function chart(spec)
{
    specs.set('plot-' + spec.id, spec);
    return html`<figure class="chart"><figcaption><span class="chart-title">${spec.title}</span>
        <span class="readout" id="plot-${spec.id}-values" data-drawn></span></figcaption>
        <div class="plot" id="plot-${spec.id}" data-drawn role="slider" tabindex="0" aria-valuenow="100"
        aria-label="${spec.title}: time of the values"></div></figure>`;
}

/** Draws the charts of the page, after its markup is shown. */
export function drawCharts()
{
    for (const [element, plot] of plots)
    {
        if (!element.isConnected)
        {
            plot.destroy();
            plots.delete(element);
        }
    }
    for (const element of $$('.plot'))
    {
        const { times, lines } = specs.get(element.id);
        const plot = plots.get(element) ?? create(element, () => specs.get(element.id));
        plots.set(element, plot);
        plot.setData([times, ...lines.map(([, values]) => values)]);
        plot.setSize({ width: element.clientWidth, height: HEIGHT });
        showValues(element, plot);
    }
}

function create(element, spec)
{
    // A canvas cannot resolve the tokens of the theme, but an element can.
    const colour = token => () =>
    {
        element.style.color = `var(--${token})`;
        return getComputedStyle(element).color;
    };
    const axis = { stroke: colour('ink-3'), font: '11px ' + FONT, ticks: { show: false } };
    const plot = new uPlot({
        width: element.clientWidth,
        height: HEIGHT,
        ms: 1,
        padding: [14, 24, 0, 0],
        legend: { show: false },
        cursor: { y: false, sync: { key: 'page' }, drag: { x: false }, points: { show: false } },
        scales: { x: { range: () => [spec().from, spec().to] }, y: { range: (_, min, max) => [0, 1.1 * max || 1] } },
        axes: [
            { ...axis, size: 22, space: 70, grid: { show: false }, values: (_, ticks) => ticks.map(clock) },
            { ...axis, size: 56, grid: { stroke: colour('line'), width: 1 }, values: (_, ys) => ys.map(spec().format) }
        ],
        series: [{}, ...spec().lines.map((_, i) => ({
            stroke: colour(`line-${i + 1}`),
            width: 1.5,
            dash: DASHES[i],
            points: { show: false, size: 3, filter: (drawn, series) => isolatedPoints(drawn.data[series]) }
        }))],
        hooks: {
            draw: [drawn => drawMarks(drawn, spec(), colour('ink-3')())],
            setCursor: [drawn => showValues(element, drawn)]
        }
    }, null, element);
    element.onclick = () => Number.isInteger(plot.cursor.idx) && spec().onClick?.(plot.cursor.idx);
    element.onkeydown = event => onKey(event, plot);
    element.onblur = () => plot.setCursor({ left: -10, top: -10 }, true, true);
    return plot;
}

/** A value between two gaps has no line. */
const isolatedPoints = values =>
    [...values.keys()].filter(i => values[i] !== null && (values[i - 1] ?? values[i + 1] ?? null) === null);

function drawMarks(plot, { marks, from }, colour)
{
    const { ctx, bbox } = plot;
    const labelled = [];
    ctx.save();
    Object.assign(ctx, { fillStyle: colour, textAlign: 'center', font: `600 ${10 * devicePixelRatio}px ${FONT}` });
    for (const mark of marks.filter(({ kind, label, timeMs }) => (label ?? MARKS[kind]) && timeMs >= from))
    {
        const x = Math.round(plot.valToPos(mark.timeMs, 'x', true));
        ctx.globalAlpha = mark.label ? 1 : 0.2;
        ctx.fillRect(x, bbox.top, 1, bbox.height);
        ctx.globalAlpha = 1;
        if (labelled.every(other => Math.abs(other - x) > 8 * devicePixelRatio))
        {
            ctx.fillText(mark.label ?? MARKS[mark.kind], x, bbox.top / 2);
            labelled.push(x);
        }
    }
    ctx.restore();
}

function showValues(element, plot)
{
    const { times, lines, format } = specs.get(element.id);
    const index = Math.min(plot.cursor.idx ?? Infinity, times.length - 1);
    const readout = $('.readout', element.parentNode);
    show(readout, html`${lines.map(([name, values], i) => html`<span class="key"><svg viewBox="0 0 14 4"
        aria-hidden="true"><path class="line l${i + 1}" d="M0 2H14"/></svg>${name} <b>${format(values[index])}</b>
        </span>`)}${index < times.length - 1 && html`<span class="key at">${clock(times[index])}</span>`}`);
    element.setAttribute('aria-valuenow', Math.round(100 * (index + 1) / Math.max(1, times.length)));
    element.setAttribute('aria-valuetext', readout.textContent.replace(/\s+/g, ' '));
}

function onKey(event, plot)
{
    const [times] = plot.data;
    const time = times[(plot.cursor.idx ?? times.length - 1) + { ArrowLeft: -1, ArrowRight: 1 }[event.key]];
    if (time)
    {
        plot.setCursor({ left: plot.valToPos(time, 'x'), top: 0 }, true, true);
    }
    else if (event.key === 'Enter')
    {
        event.target.click();
    }
}

/** A small line without axes. */
export function sparkline(values = [])
{
    const max = Math.max(...values) || 1;
    const points = values.map((value, i) => `${100 * i / (values.length - 1)},${25 - 23 * value / max}`).join(' ');
    return html`<svg class="spark" viewBox="0 0 100 26" preserveAspectRatio="none" aria-hidden="true">
        ${values.length > 1 && html`<polygon class="area" points="0,26 ${points} 100,26"/>
        <polyline class="line" points="${points}"/>`}</svg>`;
}
