// Not every supported browser opens a <details> for a fragment inside it.
function revealTarget(): void {
  const ids = [location.hash.slice(1), ...new URLSearchParams(location.search).keys()];
  const target = ids.map((id) => document.getElementById(id)).find(Boolean);
  const section = target?.closest<HTMLDetailsElement>('details:not([open])');
  if (!section) return;
  section.open = true;
  target!.scrollIntoView({ behavior: 'instant' });
}

/** Opens the closed section that the URL points into, now and whenever the fragment changes. */
export function revealLinkedSections(): void {
  revealTarget();
  addEventListener('hashchange', revealTarget);
}
