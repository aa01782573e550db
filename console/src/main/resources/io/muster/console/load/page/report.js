'use strict';

// One crosshair for all charts of a run. The legends show the values at it, and otherwise the peaks.
function addCrosshair(charts)
{
    const all = (selector) => [...charts.querySelectorAll(selector)];
    const times = charts.dataset.times.split('|');
    const positions = charts.dataset.positions.split('|').map(Number);
    const last = times.length - 1;
    const plots = all('.plot');
    const readouts = all('[data-values], .when').map((element) =>
        ({element, peak: element.textContent, values: element.dataset.values?.split('|') ?? times}));
    let step = 0;

    function show(next)
    {
        step = Math.max(0, Math.min(last, next));
        charts.classList.add('reading');
        charts.style.setProperty('--cursor', positions[step] + '%');
        readouts.forEach(({element, values}) => element.textContent = values[step]);
        for (const plot of plots)
        {
            plot.ariaValueNow = step;
            plot.ariaValueText = [...plot.nextElementSibling.children].map((item) => item.textContent).join(', ');
        }
    }

    function hide()
    {
        charts.classList.remove('reading');
        readouts.forEach(({element, peak}) => element.textContent = peak);
    }

    function onPointer(event)
    {
        const box = event.currentTarget.getBoundingClientRect();
        const distances = positions.map((at) => Math.abs(box.left + at / 100 * box.width - event.clientX));
        show(distances.indexOf(Math.min(...distances)));
    }

    function onKey(event)
    {
        const next = {ArrowLeft: step - 1, ArrowRight: step + 1, Home: 0, End: last}[event.key];
        if (next !== undefined)
        {
            event.preventDefault();
            show(next);
        }
    }

    plots.forEach((plot) => Object.assign(plot, {
        role: 'slider', tabIndex: 0, ariaValueMin: 0, ariaValueMax: last, ariaValueNow: 0,
        onpointermove: onPointer, onpointerdown: onPointer, onpointerleave: hide,
        onkeydown: onKey, onfocus: () => show(step), onblur: hide
    }));
}

function addThemeSwitch(button)
{
    let isDark = matchMedia('(prefers-color-scheme: dark)').matches;
    button.hidden = false;
    button.onclick = () =>
    {
        isDark = !isDark;
        document.documentElement.style.colorScheme = isDark ? 'dark' : 'light';
    };
}

document.querySelectorAll('.charts').forEach(addCrosshair);
addThemeSwitch(document.querySelector('header button'));
