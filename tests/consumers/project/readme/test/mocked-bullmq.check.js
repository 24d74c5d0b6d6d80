jest.mock('bullmq', () => ({
  Queue: jest.fn(() => ({ isMock: true, close: jest.fn() })),
  Worker: jest.fn(() => ({ close: jest.fn() })),
}));

test('gives the application a mock queue', () => {
  expect(require('../src/app.js').queue.isMock).toBe(true);
});
