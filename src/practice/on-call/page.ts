/** Drives the HTML of `/on-call/`: which incident is open, and the state of each. */
import { incidentState, type IncidentState } from '#progress/incidents.ts';
import { getProgress, watchProgress } from '#progress/progress-store.ts';

type Mount = (container: Element, name: string) => Promise<void>;

const LABELS: Readonly<Record<IncidentState, string>> = {
  open: 'Unsolved',
  diagnosed: 'Diagnosed',
  solved: '✓ Solved',
};
const ACTIONS: Readonly<Record<IncidentState, string>> = { open: 'Start', diagnosed: 'Continue', solved: 'Reopen' };

/** @param mount loads an incident's steps, the first time that it is opened */
export function startOnCall(root: HTMLElement, mount: Mount): void {
  const list = root.querySelector<HTMLElement>('#incidents')!;
  const incidents = [...root.querySelectorAll<HTMLElement>('.incident')];
  const started = new Set<HTMLElement>();
  let current = list;

  function show(view: HTMLElement): void {
    current = view;
    for (const each of [list, ...incidents]) each.toggleAttribute('data-shown', each === view);
    if (view === list || started.has(view)) return;
    started.add(view);
    void load(view, mount);
  }

  /** Undefined for any other anchor, such as the skip link's, which must not close an incident. */
  const findView = (): HTMLElement | undefined =>
    location.hash === '' ? list : [list, ...incidents].find(({ id }) => location.hash === `#${id}`);

  show(findView() ?? list);
  root.toggleAttribute('data-ready', true);
  window.addEventListener('hashchange', () => {
    const [previous, view] = [current, findView()];
    if (!view || view === previous) return;
    show(view);
    window.scrollTo({ top: 0, behavior: 'instant' });
    view.querySelector<HTMLElement>(view === list ? `a[href="#${previous.id}"]` : 'h2')?.focus();
  });
  watchProgress(() => showStates(root, incidents));
  root.querySelector('[data-pending]')!.remove();
}

async function load(incident: HTMLElement, mount: Mount): Promise<void> {
  const status = incident.querySelector<HTMLElement>('[data-status]')!;
  status.textContent = 'Fetching the logs and the keys…';
  try {
    await mount(incident.querySelector('[data-steps]')!, incident.id);
    status.textContent = '';
  } catch (error) {
    console.error(error);
    status.textContent = 'This incident failed to load. Check your connection and try again.';
    const retry = incident.querySelector<HTMLElement>('[data-retry]')!;
    retry.hidden = false;
    // Some browsers cache a failed import until the page is reloaded.
    retry.addEventListener('click', () => location.reload());
  }
}

function showStates(root: HTMLElement, incidents: readonly HTMLElement[]): void {
  const progress = getProgress();
  for (const badge of root.querySelectorAll<HTMLElement>('[data-state-of]')) {
    const state = incidentState(progress, badge.dataset.stateOf!);
    badge.dataset.state = state;
    badge.textContent = LABELS[state];
  }
  for (const action of root.querySelectorAll<HTMLElement>('[data-action-of]'))
    action.textContent = ACTIONS[incidentState(progress, action.dataset.actionOf!)];
  const solved = incidents.filter(({ id }) => incidentState(progress, id) === 'solved').length;
  root.querySelector('[data-solved-count]')!.textContent = `${solved} of ${incidents.length} solved`;
  root.querySelector<HTMLElement>('[data-finale]')!.hidden = solved < incidents.length;
}
