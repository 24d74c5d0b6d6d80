/** What is known about an incident before it is opened. None of it may give the cause away. */
export interface IncidentSummary {
  /** Its folder and its anchor. Progress and drafts are stored under this name, so keep it once it is released. */
  readonly name: string;
  readonly title: string;
  /** Who complained. */
  readonly from: string;
  readonly complaint: string;
  /** How the system is meant to work. May contain `code` in backticks. */
  readonly background: string;
}

export const INCIDENTS: readonly IncidentSummary[] = [
  {
    name: 'lunch-menu',
    title: 'The lunch menu went out late',
    from: 'Priya, who runs a deli in London',
    complaint:
      'Our menu email goes out at 11:00. Yesterday and today it didn’t arrive until noon, when everyone had already bought lunch. Nobody has touched anything.',
    background:
      'A scheduler on the `menus` queue creates one job a day, and one worker sends the email. It was set up on Friday. The worker checks for stalled jobs only once an hour.',
  },
  {
    name: 'refunds',
    title: 'The refunds don’t add up',
    from: 'Marek, in finance',
    complaint:
      'Support approved five refunds this afternoon, but the bank statement shows seven. Orders 7731 and 7734 were both paid twice.',
    background:
      'Approving a refund adds a job to the `refunds` queue. A worker takes the job and asks the bank to make the payment.',
  },
  {
    name: 'express-parcels',
    title: 'Express parcels missed the van',
    from: 'Dana, in the warehouse',
    complaint:
      'P-117 and P-118 were express orders, and they came in well before the 09:00 van. It has just left without them, full of economy parcels.',
    background:
      'Each order is a job on the `packing` queue, and one packer works through them. Express should go first, then standard, then economy. Economy orders are held until the afternoon, unless the supervisor releases them early. The worker checks for stalled jobs only every ten minutes.',
  },
  {
    name: 'reminders',
    title: 'Reminders stopped on Tuesday',
    from: 'Tom, at a dental clinic',
    complaint:
      'Three patients have missed their appointments today, and none of them got a reminder. The texts were going out as usual first thing this morning.',
    background:
      'A scheduler on the `texts` queue sends appointment reminders every hour. The same queue and worker also send marketing campaigns, which staff schedule in advance. The worker checks for stalled jobs only once an hour.',
  },
  {
    name: 'auction',
    title: 'The auction that wouldn’t end',
    from: 'Ines, at an auction house',
    complaint:
      'Lot 17 should have closed at 20:02. It is now 20:20, and the winner keeps ringing to ask whether she has won. Lot 16 closed on time.',
    background:
      'Each lot has a delayed job on the `auctions` queue that closes it. A bid in the last five minutes extends the auction by two minutes. The worker checks for stalled jobs only every five minutes.',
  },
  {
    name: 'gift-cards',
    title: 'One order, two gift cards',
    from: 'Sam, in customer support',
    complaint:
      'Bob paid for one gift card and got two, about a minute apart. Both codes work. He was honest enough to tell us, but I doubt that everyone will be.',
    background:
      'When an order is paid, the payment provider calls a webhook, which adds a job to the `cards` queue. A worker then issues the card. It checks for stalled jobs only once an hour.',
  },
];
