/* Applies `?theme=` and `?view=projector` before the first paint. By default, tokens.css follows the system theme. */
(() => {
  const { dataset } = document.documentElement;
  const theme = /[?&;]theme=(light|dark)\b/.exec(location.search)?.[1];
  if (theme) dataset.theme = theme;
  // A frame is resized to fit its figure, so the figure cannot also be sized to fit the frame.
  if (parent !== window) dataset.embedded = '';
  else if (new URLSearchParams(location.search).get('view') === 'projector') dataset.projector = '';
})();
