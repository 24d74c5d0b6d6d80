jest.mock('../src/app.js', () => ({ isMock: true }));

test('sees its mock of the application', () => {
  expect(require('../src/app.js')).toEqual({ isMock: true });
});
