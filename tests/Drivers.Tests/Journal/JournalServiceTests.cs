using System.Diagnostics;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Model.History;
using static Microkernel.Journal.Tests.TestJournal;

namespace Microkernel.Journal.Tests;

public sealed class JournalServiceTests : IDisposable
{
    private readonly TestJournal _files = new();

    [Fact]
    public async Task Append_DiskTakesNothing_IsUnavailableWithTheReason()
    {
        var file = Path.Combine(_files.Folder, "file");
        await File.WriteAllTextAsync(file, "", TestContext.Current.CancellationToken);
        await using var journal = await JournalProcess.StartAsync(Path.Combine(file, "journal"));

        var refusal = await Assert.ThrowsAsync<RpcException>(() => journal.AppendAsync(Record(1, Noon)));

        Assert.Equal(StatusCode.Unavailable, refusal.StatusCode);
        Assert.Contains(file, refusal.Status.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Read_WhileItWrites_FilesAreReadToo()
    {
        await using var journal = await JournalProcess.StartAsync(_files.Folder);
        await journal.AppendAsync(Record(1, Noon));

        // As `mkctl history --directory` does.
        Assert.Equal([1], _files.Read(new ReadRequest()));
    }

    /// <summary>
    /// A million records of 400 to 1,200 bytes on twenty days, which is more than the bound; some minutes.
    /// </summary>
    [Fact(Explicit = true)]
    public async Task Read_OfAMillionRecords_TakesLessThanATenthOfASecond()
    {
        const int Records = 1_000_000, Batch = 1000, Days = 20;
        const long BytesMax = 1L << 30;
        await using var journal = await JournalProcess.StartAsync(_files.Folder);
        var step = TimeSpan.FromDays(Days) / Records;
        var (bytes, memory) = (0L, 0L);
        for (var i = 0; i < Records; i += Batch)
        {
            await journal.AppendAsync(Enumerable.Range(i, Batch).Select(n => Record(
                n, Noon + (n * step), size: 400 + (n % 800),
                $"resource:r{n % 50}", $"node:n{n % 3}", n % 500 == 0 ? "kind:plan" : "kind:event")));
            if (i % 20_000 != 0)
            {
                continue;
            }

            bytes = Math.Max(bytes, new DirectoryInfo(_files.Folder).EnumerateFiles().Sum(file => file.Length));
            memory = Math.Max(memory, journal.ResidentBytes);
        }
        var output = TestContext.Current.TestOutputHelper!;
        output.WriteLine($"at most {bytes >> 20} MiB of disk and {memory >> 20} MiB of memory");
        Assert.True(bytes <= BytesMax, $"{bytes} bytes");
        var (night, morning) = (Sequence.Of(Noon.AddDays(15)), Sequence.Of(Noon.AddDays(15).AddHours(2)));
        await AskAsync(
            "two hours of a resource",
            new ReadRequest { Since = night, Until = morning, Subjects = { "resource:r7" } });
        await AskAsync("the last plan of a resource", new ReadRequest
        {
            Until = morning,
            Subjects = { "kind:plan", "resource:r0" },
            NewestFirst = true,
            Limit = 1,
            Details = true,
        });
        await AskAsync(
            "ten minutes of all",
            new ReadRequest { Since = night, Until = Sequence.Of(Noon.AddDays(15).AddMinutes(10)) });
        await AskAsync(
            "all plans of a week",
            new ReadRequest { Since = Sequence.Of(Noon.AddDays(10)), Subjects = { "kind:plan" } });
        output.WriteLine($"{journal.ResidentBytes >> 20} MiB of memory afterwards");

        async Task AskAsync(string what, ReadRequest request)
        {
            await journal.CountAsync(request);
            var began = Stopwatch.GetTimestamp();
            var count = await journal.CountAsync(request);
            var took = Stopwatch.GetElapsedTime(began);
            output.WriteLine($"{what}: {count} records in {took.TotalMilliseconds:0.0} ms");
            Assert.True(count > 0
                && took < TimeSpan.FromMilliseconds(100), $"{what}: {count} records in {took.TotalMilliseconds} ms");
        }
    }

    public void Dispose() => _files.Dispose();
}
