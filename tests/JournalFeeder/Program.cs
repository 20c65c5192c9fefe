using System.Diagnostics;
using Google.Protobuf;
using Microkernel.Driver.V1;
using Microkernel.Journal.Storage;
using Microkernel.Model.History;

// usage: journal-feeder DIRECTORY
// Appends records 1, 2, 3 ... and prints "kept N" after each batch and "synced N" after each checkpoint. While a
// checkpoint is under way there is a file DIRECTORY/checkpoint: what the disk has at that moment is more than what is
// printed.
const int Batch = 20;
var directory = args[0];
var mark = Path.Combine(directory, "checkpoint");
var first = Sequence.Of(DateTimeOffset.UtcNow);
using var journal = new JournalWriter(
    new JournalOptions(directory), (path, what) => Console.Error.WriteLine($"{path}: {what}"));
var random = new Random();
var sinceCheckpoint = Stopwatch.StartNew();
for (long number = 1; ; number += Batch)
{
    journal.Append(Enumerable.Range(0, Batch).Select(i => new JournalRecord
    {
        Node = "node1",
        Sequence = first + number + i,
        Subjects = { "kind:event", $"resource:r{(number + i) % 50}" },
        Content = ByteString.CopyFrom([.. BitConverter.GetBytes(number + i), .. Noise()]),
    }));
    Console.WriteLine($"kept {number + Batch - 1}");
    if (sinceCheckpoint.Elapsed > TimeSpan.FromSeconds(1))
    {
        File.WriteAllText(mark, "");
        journal.Checkpoint();
        File.Delete(mark);
        Console.WriteLine($"synced {number + Batch - 1}");
        sinceCheckpoint.Restart();
    }
    Thread.Sleep(5);
}

byte[] Noise()
{
    var noise = new byte[random.Next(100, 400)];
    random.NextBytes(noise);
    return noise;
}
