/* Applies `?theme=` before the first paint. Without it, tokens.css follows the system theme. */
(() => {
  const theme = new URLSearchParams(location.search).get('theme');
  if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
})();
