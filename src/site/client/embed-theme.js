/* Applies `?theme=` before the first paint. Without it, tokens.css follows the system theme. */
(() => {
  const theme = /[?&;]theme=(light|dark)\b/.exec(location.search)?.[1];
  if (theme) document.documentElement.dataset.theme = theme;
})();
