// Runs before the first paint, so that the page never appears in the wrong theme.
document.documentElement.dataset.theme = localStorage.getItem('muster.theme') ?? 'system';
