using Google.Protobuf;
using Microkernel.Driver.V1;
using Microkernel.Journal.Storage;
using Microkernel.Model.History;
using static Microkernel.Journal.Tests.TestJournal;

namespace Microkernel.Journal.Tests.Storage;

public sealed class JournalTests : IDisposable
{
    private readonly TestJournal _journal = new();

    [Fact]
    public void Append_SameRecordAgain_IsKeptOnce()
    {
        using var writer = _journal.Write();
        writer.Append([Record(1, Noon), Record(2, Noon.AddSeconds(1))]);
        writer.Append([Record(2, Noon.AddSeconds(1)), Record(3, Noon.AddSeconds(2))]);
        Assert.Equal([1, 2, 3], _journal.Read(new ReadRequest()));
    }

    [Fact]
    public void Read_OneFileIsEmpty_FindsTheRecordsOfTheOthersAndThatFileIsWrittenAgain()
    {
        using (var writer = _journal.Write())
        {
            writer.Append([Record(1, Noon), Record(2, Noon.AddDays(1)), Record(3, Noon.AddDays(2), subjects: "a")]);
        }

        File.WriteAllBytes(Directory.GetFiles(_journal.Folder, "*.db").Order().ElementAt(1), []);

        Assert.Equal([1, 3], _journal.Read(new ReadRequest()));
        Assert.Equal([3], _journal.Read(new ReadRequest { Subjects = { "a" } }));
        using var next = _journal.Write();
        next.Append([Record(4, Noon.AddDays(1))]);
        Assert.Equal([1, 4, 3], _journal.Read(new ReadRequest()));
    }

    [Fact]
    public void Append_TwoNodesAtTheSameMoment_KeepsBoth()
    {
        using var writer = _journal.Write();
        var other = Record(2, Noon);
        other.Node = "node2";
        writer.Append([Record(1, Noon), other]);
        Assert.Equal(2, _journal.Read(new ReadRequest()).Count);
        Assert.Equal([2], _journal.Read(new ReadRequest { Node = "node2" }));
    }

    [Fact]
    public void Read_OverThreeDays_IsInOrderBothWaysAndWithinItsBounds()
    {
        using var writer = _journal.Write();
        // 1,800 records, more than a page; the last day is written first, as when another node's records are copied.
        for (var day = 2; day >= 0; day--)
        {
            writer.Append(Enumerable.Range(0, 600).Select(i => Record(day * 600 + i, Noon.AddDays(day).AddSeconds(i))));
        }

        Assert.Equal(3, Directory.GetFiles(_journal.Folder, "*.db").Length);
        Assert.Equal(Enumerable.Range(0, 1800), _journal.Read(new ReadRequest()));
        Assert.Equal(Enumerable.Range(0, 1800).Reverse(), _journal.Read(new ReadRequest { NewestFirst = true }));
        Assert.Equal([1799, 1798], _journal.Read(new ReadRequest { NewestFirst = true, Limit = 2 }));
        var (since, until) = (Sequence.Of(Noon.AddSeconds(598)), Sequence.Of(Noon.AddDays(1).AddSeconds(2)));
        Assert.Equal([598, 599, 600, 601], _journal.Read(new ReadRequest { Since = since, Until = until }));
        Assert.Equal(
            [601, 600, 599, 598], _journal.Read(new ReadRequest { Since = since, Until = until, NewestFirst = true }));
    }

    [Fact]
    public void Read_BySubjects_FindsWhatHasAllOfThem()
    {
        using var writer = _journal.Write();
        writer.Append(Enumerable.Range(0, 2000).Select(i => Record(
            i, Noon.AddSeconds(i), subjects: [$"resource:r{i % 10}", $"kind:{i % 4}"])));
        Assert.Equal(
            Enumerable.Range(0, 2000).Where(i => i % 10 == 7 && i % 4 == 3),
            _journal.Read(new ReadRequest { Subjects = { "resource:r7", "kind:3" } }));
        Assert.Empty(_journal.Read(new ReadRequest { Subjects = { "resource:r7", "kind:0" } }));
    }

    [Fact]
    public void Read_Details_OnlyWhenAskedFor()
    {
        using var writer = _journal.Write();
        var record = Record(1, Noon);
        record.Details = ByteString.CopyFromUtf8(new string('x', 60_000));
        writer.Append([record]);
        var reader = new JournalReader(_journal.Folder);
        Assert.True(Assert.Single(reader.Read(new ReadRequest())).Details.IsEmpty);
        Assert.Equal(record.Details, Assert.Single(reader.Read(new ReadRequest { Details = true })).Details);
    }

    [Fact]
    public void Checkpoint_BeyondTheBound_DeletesTheOldestFiles()
    {
        const long BytesMax = 16 << 20;
        using var writer = _journal.Write(BytesMax);
        for (var second = 0; second < 240; second++)
        {
            writer.Append(Enumerable.Range(0, 100).Select(i =>
                Record(second * 100 + i, Noon.AddSeconds(second).AddMilliseconds(i), size: 1000, "kind:event")));
            writer.Checkpoint();
            Assert.True(writer.Bytes <= BytesMax, $"{writer.Bytes} bytes after second {second}");
        }
        var kept = _journal.Read(new ReadRequest());
        Assert.Equal(Enumerable.Range(kept[0], 24_000 - kept[0]), kept);
        Assert.InRange(kept.Count, 8_000, 16_000);
        // What is older than all that is kept would be the first to go.
        writer.Append([Record(-1, Noon.AddDays(-1))]);
        Assert.Equal(kept.Count, _journal.Read(new ReadRequest()).Count);
    }

    [Fact]
    public void Append_MoreThanTheBoundBetweenTwoCheckpoints_StaysWithinIt()
    {
        const long BytesMax = 16 << 20;
        using var writer = _journal.Write(BytesMax);
        for (var second = 0; second < 800; second++)
        {
            writer.Append(Enumerable.Range(0, 20).Select(i =>
                Record(second * 20 + i, Noon.AddSeconds(second).AddMilliseconds(i), size: 1000, "kind:event")));
            Assert.InRange(new DirectoryInfo(_journal.Folder).EnumerateFiles().Sum(file => file.Length), 1, BytesMax);
        }
    }

    [Fact]
    public void Append_FileIsDamaged_SetsItAsideAndSavesTheRest()
    {
        using (var writer = _journal.Write())
        {
            writer.Append(
                Enumerable.Range(0, 5000).Select(i => Record(i, Noon.AddSeconds(i), size: 500, "kind:event")));
        }

        var path = Assert.Single(Directory.GetFiles(_journal.Folder, "*.db"));
        using (var file = File.OpenWrite(path))
        {
            // The first page, without which it is no database, stays.
            file.Seek(file.Length / 2, SeekOrigin.Begin);
            file.Write(new byte[20 * 4096]);
        }
        using var after = _journal.Write();
        after.Rescue(path, "as a reader found it");
        after.Append([Record(5000, Noon.AddSeconds(5000))]);
        var kept = _journal.Read(new ReadRequest());
        Assert.Contains("set aside", Assert.Single(_journal.Rescued), StringComparison.Ordinal);
        Assert.True(kept.Count > 3500, $"only {kept.Count} of 5001 records were saved");
        Assert.Equal((0, 5000), (kept[0], kept[^1]));
        Assert.Equal(kept.Order(), kept);
        Assert.True(File.Exists(path + ".damaged"));
    }

    [Fact]
    public void Append_FileIsNoDatabase_BeginsANewOne()
    {
        File.WriteAllText(Path.Combine(_journal.Folder, "20261219T000000Z.db"), new string('x', 9000));
        using var writer = _journal.Write();
        writer.Append([Record(1, Noon)]);
        Assert.Equal([1], _journal.Read(new ReadRequest()));
        Assert.Single(_journal.Rescued);
    }

    public void Dispose() => _journal.Dispose();
}
