import { expect, test } from 'vitest';
import { indexBySymptom } from './symptom-index.ts';

test('lists a note under each of its symptoms', () => {
  const groups = indexBySymptom('<FieldNote id="a" symptoms="lost late">\n\n## Title\n');
  expect(groups.flatMap(({ label, notes }) => notes.map(({ title }) => `${label}: ${title}`))).toEqual([
    'Runs late: Title',
    'Gets lost: Title',
  ]);
});

test.each(['>\n## Title', 'symptoms="slow">\n## Title', 'symptoms="late">\nText'])('rejects %j', (rest) => {
  expect(() => indexBySymptom(`<FieldNote id="a" ${rest}`)).toThrow('Field note "a" needs');
});
