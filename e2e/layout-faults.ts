/** Lists what is clipped, covered, colliding or too small in a figure. Runs in the page, so it must be self-contained. */
export function findLayoutFaults(figure: Element): string[] {
  const faults: string[] = [];
  const isVisible = (element: Element) =>
    figure.contains(element) &&
    element.checkVisibility({ visibilityProperty: true }) &&
    !element.closest('.visually-hidden, [inert]');
  const all = (selector: string) => [...figure.querySelectorAll(selector)].filter(isVisible);
  // oxlint-disable-next-line unicorn/consistent-function-scoping -- only this function is sent to the page
  const nameOf = (node: Node) =>
    (node.parentElement?.dataset.job && `job ${node.parentElement.dataset.job}`) ||
    node.textContent ||
    (node as Element).outerHTML;
  const report = (fault: string, ...nodes: Node[]) =>
    faults.push(`${fault}: ${nodes.map((node) => nameOf(node).slice(0, 60)).join(' | ')}`);

  for (const part of all('.card-status'))
    if (part.scrollHeight > part.clientHeight + 2) report('status too long', part);
  for (const part of all('.command-summary'))
    if (part.scrollHeight > part.clientHeight + 2) report('command cut off', part);
  for (const part of all('.command-summary, .wire-command')) {
    const lineWidth = (part.matches('.wire-command') ? part.closest('.command-log')! : part).clientWidth;
    // A word can span several elements, so this finds the node and offset of each character.
    const characters: [Node, number][] = [];
    for (const walker = document.createTreeWalker(part, NodeFilter.SHOW_TEXT); walker.nextNode();)
      for (let at = 0; at < walker.currentNode.textContent!.length; at++) characters.push([walker.currentNode, at]);
    for (const { 0: word, index } of part.textContent.matchAll(/[^ \n]+/g)) {
      const boxes = characters.slice(index, index + word.length).flatMap(([node, at]) => {
        const range = new Range();
        range.setStart(node, at);
        range.setEnd(node, at + 1);
        return [...range.getClientRects()].filter(({ width }) => width > 0);
      });
      const isSplit = boxes.some(({ top }) => top > boxes[0]!.top + 5);
      if (isSplit && boxes.reduce((sum, { width }) => sum + width, 0) < lineWidth - 1) report(`${word} broken`, part);
    }
  }
  for (const part of all('.card-bar, .card-answers'))
    if (part.scrollWidth > part.clientWidth + 1) report('too wide', part);
  for (const button of all('.control')) {
    for (const walker = document.createTreeWalker(button, NodeFilter.SHOW_TEXT); walker.nextNode();) {
      for (const { 0: word, index } of walker.currentNode.textContent!.matchAll(/\p{L}+/gu)) {
        const range = new Range();
        range.setStart(walker.currentNode, index);
        range.setEnd(walker.currentNode, index + word.length);
        if (range.getClientRects().length > 1) report('word broken', button);
      }
    }
    if (button.scrollWidth > button.clientWidth + 1) report('label too wide', button);
  }
  for (const control of all('button, input, select, summary')) {
    const { width, height } = control.getBoundingClientRect();
    if (Math.min(width, height) < 23.9) report('target under 24 px', control);
  }

  for (const layout of all('.drawing-layout')) {
    const boxes: { node: Node; box: DOMRect }[] = all('.pill, .job-body, .cast-worker, .cast-customer, .clock-face')
      .filter((card) => layout.contains(card))
      .map((card) => ({ node: card, box: card.getBoundingClientRect() }));
    const scenery = [...layout.querySelectorAll('.stage-floor, .tray, .ruler')];
    const isRaised = (element: Element): boolean =>
      element !== layout && (Number(getComputedStyle(element).zIndex) > 0 || isRaised(element.parentElement!));
    for (const walker = document.createTreeWalker(layout, NodeFilter.SHOW_TEXT); walker.nextNode();) {
      const node = walker.currentNode;
      const parent = node.parentElement!;
      if (!node.textContent!.trim() || !isVisible(parent)) continue;
      if (Number.parseFloat(getComputedStyle(parent).fontSize) < 12.9) report('text under 13 px', node);
      const range = new Range();
      range.selectNode(node);
      for (const box of range.getClientRects()) {
        boxes.push({ node, box });
        const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
        for (const part of scenery) {
          const { left, right, top, bottom } = part.getBoundingClientRect();
          const isDrawnLater = node.compareDocumentPosition(part) === Node.DOCUMENT_POSITION_FOLLOWING;
          if (isDrawnLater && x > left && x < right && y > top && y < bottom && !isRaised(parent))
            report('behind the scenery', node);
        }
        const plinth = parent.closest('.plinth-blocks') && parent.closest('.plinth')!.getBoundingClientRect();
        if (plinth && (box.left < plinth.left - 1 || box.right > plinth.right + 1 || box.bottom > plinth.bottom + 2))
          report('outside its plinth', node);
      }
    }
    const stage = layout.getBoundingClientRect();
    for (const label of all('.job-labels > *').filter((each) => layout.contains(each))) {
      const box = label.getBoundingClientRect();
      for (const blocks of layout.querySelectorAll('.plinth-blocks')) {
        const { left, right, top } = blocks.getBoundingClientRect();
        const floor = blocks.parentElement!.getBoundingClientRect().bottom;
        if (box.top < floor && Math.min(box.right, right) - Math.max(box.left, left) > 2 && box.bottom - top > 3)
          report('name on a plinth', label);
      }
    }
    for (const [index, { node, box }] of boxes.entries()) {
      const overhang = Math.max(
        stage.left - box.left,
        box.right - stage.right,
        stage.top - box.top,
        box.bottom - stage.bottom,
      );
      if (overhang > 6) report('outside the drawing', node);
      for (const other of boxes.slice(0, index)) {
        const across = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
        const down = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
        if (across > 2 && down > 3 && !other.node.contains(node)) report('collision', node, other.node);
      }
    }
  }
  return faults;
}
