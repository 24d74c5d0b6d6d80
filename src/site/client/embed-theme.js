/* Sets the theme that the address asks for, before the first paint. Without one, tokens.css asks the system. */
(() => {
  const theme = new URLSearchParams(location.search).get('theme');
  if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
})();
