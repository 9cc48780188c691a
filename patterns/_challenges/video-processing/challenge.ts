import type { ChallengeSpec } from '../../../app/challenge/challenge-types.ts'

export default {
  title: 'Video processing',
  summary: 'Finish every upload on time, despite crashes, corrupt files, and one very long video.',
  order: 6,
  externalServices: ['media'],
  callCpuMs: {
    'media.transcode': 200,
    'media.transcribe': 100,
    'media.moderate': 50,
    'media.thumbnail': 20,
  },
  questions: [
    {
      question: 'How long are the videos?',
      answer:
        'A regular video has 4 chunks, and regular videos arrive at even intervals. Clips of 1 chunk arrive in addition: one during setup, and four around each crash and each power cut. Stage 4 adds one video of 60 chunks.',
    },
    {
      question: 'How many videos must be rejected?',
      answer:
        'About one video in ten has a prohibited chunk. From stage 2 on, another one in ten has a corrupt chunk. It can be any chunk of the video. The long video has neither.',
    },
    {
      question: 'What do the users do?',
      answer:
        'An uploader calls `status` every 500 ms until the video is ready or rejected, and then calls `manifest`. One upload in five is sent twice at the same instant. The other user actions come from viewers, who call `status` or `manifest` once, usually for a recent video and sometimes for an unknown one.',
    },
    {
      question: 'How is a deadline measured?',
      answer:
        'It starts when the upload is first confirmed. It is missed if a `status` request that is sent at or after the deadline returns `processing`. Uploaders stop polling when the traffic ends, so a video whose deadline is later than that only has to be finished when the audit starts.',
    },
    {
      question: 'What does the audit read?',
      answer:
        'It calls `status` and `manifest` for every confirmed video, over four connections. It then repeats one upload and reads the status of that video again. There are at most about 100 videos. No video may still be `processing`, so interrupted work must resume without a request from a user.',
    },
  ],
  remedies: {
    'one-video-per-key': 'idempotency',
    'confirmed-uploads': 'async-api',
    'final-status': 'acid-transactions',
    'complete-manifest': 'scatter-gather',
    moderation: 'pipes-and-filters',
    'justified-rejection': 'retry',
    finished: 'dead-letter-queue',
    'long-deadline': 'scatter-gather',
  },
  stages: [
    {
      title: 'It works',
      about:
        'A video arrives every 5 s, and its deadline is 6 s. In the trial with simultaneous uploads, each arrival is two clips instead, both are sent twice, and only the audit sets a deadline.',
      trials: ['basic', 'isolation'],
      budget: 80,
      hints: [
        'Processing takes longer than a client waits. What must be true when you confirm an upload?',
        'Store the upload and respond. Let another service do the processing, so that it does not delay requests.',
        'Use the table of videos as the queue. A worker asks for the oldest unfinished video, processes it, and stores the result.',
      ],
      explanation:
        'The API stores the upload and confirms it without processing it. A separate worker asks for the oldest unfinished video, so transcoding never delays a request. The table is the queue, so a restart loses no job.',
    },
    {
      title: 'Crashes and corrupt videos',
      about: 'Machines crash, and some videos are corrupt. The deadline is 12 s.',
      trials: ['crashes'],
      budget: 140,
      hints: [
        'A worker crashes halfway through a video. Who notices, and how much work is repeated?',
        "A worker's claim on a video must expire. A corrupt chunk fails every time, so retrying it does not help.",
        'Lease each video, and save a checkpoint and renew the lease after each chunk. Reject a video that has a corrupt chunk. Run several workers and two replicas of `api`.',
      ],
      explanation:
        'Each of three workers leases one video at a time. After each chunk, it saves a checkpoint and renews the lease, so another worker can continue where a crashed one stopped. A corrupt chunk rejects its video instead of being retried. A second API instance covers a crash.',
    },
    {
      title: 'Ten times the uploads',
      about:
        'Two videos arrive every second, and the deadline is 3 s, which is less than one core needs for a video.',
      trials: ['peak'],
      budget: 220,
      hints: [
        'How long does one core need for a video, and how many cores does the load keep busy?',
        'The deadline is shorter than the work for one video, so several cores must work on the same video.',
        "Make each chunk a job, and give the workers about twice the cores that the load needs. Derive a video's status from the rows of its chunks.",
      ],
      explanation:
        'Each chunk is a job, so several cores process one video in parallel. The load needs about six cores, and three workers with four cores each keep the queue short. The status is derived from the rows of the chunks, so there is no counter that concurrent workers could corrupt.',
    },
    {
      title: 'One very long video',
      about:
        'A video of 60 chunks arrives during the same load, and its deadline is 15 s. All other videos keep their deadline of 3 s.',
      trials: ['long-video'],
      budget: 220,
      hints: [
        'A short video arrives just after the long one. How many jobs are ahead of it?',
        'The order of the queue is the problem. The long video has a later deadline, so it can use the capacity that remains.',
        'Order the jobs by their position within their video, so that a new video overtakes the rest of the long one.',
      ],
      explanation:
        'In a first-in, first-out queue, short videos wait behind all 60 chunks. Ordering the jobs by their position within the video lets a new video overtake the rest of the long one, which still gets every core that would otherwise be idle. Separate queues with separate workers also pass.',
    },
  ],
  trials: {
    basic: {
      title: 'Normal traffic',
      rate: 3,
      streams: { uploads: 0.2 },
      seconds: 10,
      setup: 1,
      ending: 'restart',
      settleSeconds: 8,
      auditSeconds: 3,
      p99Ms: 300,
      success: 0.995,
      remedy: 'async-api',
      workload: { deadlineMs: 6000 },
    },
    isolation: {
      title: 'Simultaneous uploads',
      rate: 2,
      streams: { uploads: 0.6 },
      seconds: 3,
      setup: 1,
      overlappingTransactions: true,
      ending: 'restart',
      settleSeconds: 8,
      auditSeconds: 3,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'acid-transactions',
      workload: { simultaneousClips: 2 },
    },
    crashes: {
      title: 'Crashes',
      rate: 3,
      streams: { uploads: 0.2 },
      seconds: 16,
      setup: 1,
      faults: ['each-machine'],
      ending: 'power-cut',
      settleSeconds: 12,
      auditSeconds: 6,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'redundancy',
      workload: { deadlineMs: 12000, hasCorruptVideos: 1 },
    },
    peak: {
      title: 'Peak load',
      rate: 3,
      streams: { uploads: 2 },
      seconds: 6,
      setup: 1,
      ending: 'power-cut',
      settleSeconds: 8,
      auditSeconds: 4,
      p99Ms: 300,
      success: 0.995,
      remedy: 'pipes-and-filters',
      workload: { deadlineMs: 3000, hasCorruptVideos: 1 },
    },
    'long-video': {
      title: 'Long video',
      rate: 3,
      streams: { uploads: 2 },
      seconds: 16,
      setup: 1,
      ending: 'power-cut',
      settleSeconds: 8,
      auditSeconds: 4,
      p99Ms: 300,
      success: 0.995,
      remedy: 'message-queue',
      workload: { deadlineMs: 3000, longDeadlineMs: 15000, hasCorruptVideos: 1 },
    },
  },
} satisfies ChallengeSpec
