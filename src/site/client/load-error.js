/*
 * Shows an error and a retry button when an island's code fails to load. Inlined because other requests may fail too,
 * and written in ES5 so that unsupported browsers can run it.
 */
(function () {
  function showError(island, retry) {
    var line = document.createElement('p');
    line.className = 'figure-note';
    line.setAttribute('role', 'status');
    line.appendChild(document.createTextNode('This part of the page failed to load. '));
    if (!navigator.onLine) line.appendChild(document.createTextNode('It needs a connection. '));
    var button = line.appendChild(document.createElement('button'));
    button.type = 'button';
    button.className = 'control';
    button.textContent = 'Try again';
    button.addEventListener('click', function () {
      line.parentNode.removeChild(line);
      retry();
    });
    var note = island.querySelector('noscript');
    (note ? note.parentNode : island.firstElementChild).insertBefore(line, note);
  }

  /* Dispatched by Astro and by lazily loaded figures. */
  document.addEventListener('astro:hydration-error', function (event) {
    var island = event.target.closest('astro-island');
    var start = event.detail.start || island.start.bind(island);
    function offerRetry() {
      showError(island, function () {
        island.isSecondTry = true;
        start();
      });
    }
    if (!island.isSecondTry) return offerRetry();
    /* Reload, because the site may have been rebuilt and some browsers cache failed imports. */
    fetch(location.href, { cache: 'no-store' }).then(function (page) {
      if (page.ok) location.reload();
      else offerRetry();
    }, offerRetry);
  });

  document.addEventListener('DOMContentLoaded', function () {
    if (window.customElements && customElements.get('astro-island')) return;
    var islands = document.querySelectorAll('astro-island');
    for (var at = 0; at < islands.length; at += 1) showError(islands[at], location.reload.bind(location));
  });
})();
