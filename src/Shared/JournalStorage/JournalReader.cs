using Microkernel.Driver.V1;
using Microkernel.Model.History;
using Microsoft.Data.Sqlite;

namespace Microkernel.Journal.Storage;

/// <summary>Reads the files of a journal, whether one writes them or not.</summary>
/// <param name="directory">Folder of the files.</param>
/// <param name="damaged">Told the path of a file that cannot be read and why; the others are read all the same.</param>
public sealed class JournalReader(string directory, Action<string, string>? damaged = null)
{
    private const int PageRecords = 500;
    private const int PageBytes = 1 << 20;

    /// <summary>
    /// Finds records, in the order of their sequence; no file is open while the caller works on them.
    /// </summary>
    public IEnumerable<JournalRecord> Read(ReadRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        var (from, to) =
            (RecordKey.First(request.Since), request.Until > 0 ? RecordKey.First(request.Until) : long.MaxValue);
        var left = request.Limit == 0 ? long.MaxValue : request.Limit;
        foreach (var path in Files(request))
        {
            var (low, high) = (from, to);
            while (left > 0)
            {
                var page = ReadPage(path, request, low, high, (int)Math.Min(left, PageRecords));
                foreach (var record in page)
                {
                    yield return record;
                }

                left -= page.Count;
                if (page.Count == 0)
                {
                    break;
                }

                var last = RecordKey.Of(page[^1].Sequence, page[^1].Node);
                if (request.NewestFirst)
                {
                    high = last;
                }
                else
                {
                    low = last + 1;
                }
            }
        }
    }

    private List<JournalRecord> ReadPage(string path, ReadRequest request, long from, long to, int countMax)
    {
        try
        {
            using var file = DayFile.Read(path);
            return file.Find(request, from, to, countMax, PageBytes);
        }
        catch (SqliteException) when (!File.Exists(path))
        {
            // It was the oldest, and room was needed.
            return [];
        }
        catch (SqliteException e) when (CorruptionCheck.Is(e))
        {
            damaged?.Invoke(path, e.Message);
            return [];
        }
    }

    /// <summary>Files that can have such records: each reaches up to the beginning of the next.</summary>
    private IEnumerable<string> Files(ReadRequest request)
    {
        var files = FileName.In(directory);
        var wanted = files.Where((file, i) =>
            (request.Until == 0 || Sequence.Of(file.From) < request.Until) &&
            (i == files.Count - 1 || Sequence.Of(files[i + 1].From) > request.Since)).Select(file => file.Path);
        return request.NewestFirst ? wanted.Reverse() : wanted;
    }
}
