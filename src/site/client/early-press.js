/*
 * Controls are disabled until their code arrives. This remembers a press on one and repeats it once the control is
 * enabled. A disabled control gets no click event, but it does get pointer events. A question's buttons are always
 * enabled, so their clicks are remembered instead. Inlined beside load-error.js, so also ES5.
 *
 * Only a control that has `data-early-press` itself is repeated. One that edits or replaces the reader's saved work must
 * not have it, because they pressed it before that work was on screen.
 */
(function () {
  var POLL_MS = 50;
  var waiting = [];
  var pressed;
  var timer;

  function controlAt(target) {
    var element = target.closest('button, label');
    return element && (element.control || element);
  }

  function nameOf(control) {
    return control.getAttribute('aria-label') || (control.labels[0] || control).textContent;
  }

  function hasOptedIn(control) {
    return control.hasAttribute('data-early-press');
  }

  /* Whether the control is still waiting for its code, or for what it acts on. */
  function isBusy(control) {
    return control.matches('astro-island[ssr] *, [aria-busy=true] *');
  }

  function isUnavailable(control) {
    return control.matches(':disabled, [aria-busy=true] [aria-disabled]');
  }

  /* Hydration may have replaced the element. */
  function findControl(press) {
    if (press.control.isConnected || !press.island) return press.control;
    return Array.from(press.island.querySelectorAll('button, input, select, textarea')).find(function (control) {
      return nameOf(control) === press.name;
    });
  }

  function isLoading(island) {
    if (!island) return document.readyState !== 'complete';
    return island.hasAttribute('ssr') || !island.querySelector('button:enabled');
  }

  function forget(control) {
    waiting = waiting.filter(function (press) {
      return findControl(press) !== control;
    });
  }

  /* Pressing again because nothing happened still counts as one press. */
  function remember(control) {
    forget(control);
    waiting.push({ control: control, name: nameOf(control), island: control.closest('astro-island') });
    timer = timer || setTimeout(replayNext, POLL_MS);
  }

  /* One press at a time, so that each sees the result of the one before. */
  function replayNext() {
    var control = waiting.map(findControl).find(function (candidate) {
      return candidate && !candidate.matches(':disabled') && !isBusy(candidate);
    });
    if (control) forget(control);
    /* A control may withdraw once it has seen the reader's saved work. */
    if (control && hasOptedIn(control)) {
      if (document.activeElement === document.body) control.focus({ preventScroll: true });
      control.click();
    }
    /* A control that is still disabled after its code has arrived is meant to be. */
    waiting = waiting.filter(function (press) {
      var next = findControl(press);
      return next && (isLoading(press.island) || !next.matches(':disabled'));
    });
    timer = waiting.length > 0 && setTimeout(replayNext, POLL_MS);
  }

  document.addEventListener('pointerdown', function (event) {
    pressed = event.button === 0 && controlAt(event.target);
  });
  document.addEventListener('pointerup', function (event) {
    if (pressed && pressed === controlAt(event.target) && isUnavailable(pressed) && hasOptedIn(pressed))
      remember(pressed);
  });
  document.addEventListener('click', function (event) {
    var control = controlAt(event.target);
    if (!control || isUnavailable(control)) return;
    if (hasOptedIn(control) && control.matches('astro-island[ssr] button')) remember(control);
    else forget(control);
  });
})();
