/* Applies the saved or system theme before the first paint, using Starlight's attribute and storage key. */
(() => {
  const dark = matchMedia('(prefers-color-scheme: dark)');

  function chosen() {
    try {
      return localStorage.getItem('starlight-theme');
    } catch {
      return null; // storage is blocked
    }
  }

  function apply() {
    document.documentElement.dataset.theme = chosen() || (dark.matches ? 'dark' : 'light');
  }

  dark.addEventListener('change', apply);
  // The theme may have changed in another tab, or while this page was in the back/forward cache.
  addEventListener('storage', apply);
  addEventListener('pageshow', apply);
  apply();
})();
