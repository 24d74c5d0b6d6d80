import { expect, test } from 'vitest';
import { indexBySymptom } from './symptom-index.ts';

test('lists a note under each of its symptoms', () => {
  const groups = indexBySymptom('<FieldNote id="a" symptoms="lost late">\n\n### Title\n');
  expect(groups.flatMap(({ label, links }) => links.map(({ text }) => `${label}: ${text}`))).toEqual([
    'Runs late: Title',
    'Gets lost: Title',
  ]);
});

test.each(['>\n### Title', 'symptoms="slow">\n### Title', 'symptoms="late">\nText'])('rejects %j', (rest) => {
  expect(() => indexBySymptom(`<FieldNote id="a" ${rest}`)).toThrow('Field note "a" needs');
});

test('lists lesson sections ahead of notes', () => {
  const lesson = { url: '/b/', symptoms: [{ group: 'late', text: 'Slow', section: 'c' }] };
  const [late] = indexBySymptom('<FieldNote id="a" symptoms="late">\n\n### Title\n', [lesson]);
  expect(late.links.map(({ href }) => href)).toEqual(['/b/#c', '#a']);
});

test('lists short notes and notes with a replay in page order', () => {
  const [late] = indexBySymptom(
    '<ShortNote id="a" symptoms="late">\n\n### First\n</ShortNote>\n\n## Group\n\n<FieldNote id="b" symptoms="late">\n\n### Second\n',
  );
  expect(late.links).toEqual([
    { group: 'late', text: 'First', href: '#a' },
    { group: 'late', text: 'Second', href: '#b' },
  ]);
});
