/*
 * Shows an error and a retry button when the code of an island or another element fails to load. Inlined because other requests may fail too,
 * and written in ES5 so that unsupported browsers can run it.
 */
(function () {
  function showError(host, retry) {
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
    var note = host.querySelector('noscript');
    var parent = host.localName === 'astro-island' ? host.firstElementChild : host;
    (note ? note.parentNode : parent).insertBefore(line, note);
    return line;
  }

  /* Dispatched by Astro and by fetchCode(). */
  document.addEventListener('astro:hydration-error', function (event) {
    var host = event.target.closest('astro-island') || event.target;
    var start = event.detail.start || host.start.bind(host);
    /* Failures in one host share a message, whose button retries them all. */
    function offerRetry() {
      if (host.contains(host.loadError || null)) return host.retries.push(start);
      host.retries = [start];
      host.loadError = showError(host, function () {
        host.isSecondTry = true;
        for (var at = 0; at < host.retries.length; at += 1) host.retries[at]();
      });
    }
    if (!host.isSecondTry || host.hasAttribute('data-no-reload')) return offerRetry();
    /* Reload, because the site may have been rebuilt and some browsers cache failed imports. */
    fetch(location.href, { cache: 'no-store' }).then(function (page) {
      if (page.ok) location.reload();
      else offerRetry();
    }, offerRetry);
  });

  document.addEventListener('DOMContentLoaded', function () {
    /* Every page script has run by now, and has removed this attribute from the element that it fills in. */
    var pending = document.querySelector('[data-pending]');
    if (pending) showError(pending, location.reload.bind(location));
    if (window.customElements && customElements.get('astro-island')) return;
    var islands = document.querySelectorAll('astro-island');
    for (var at = 0; at < islands.length; at += 1) showError(islands[at], location.reload.bind(location));
  });
})();
