using Google.Protobuf;
using Microkernel.Driver.V1;
using Microkernel.Journal.Storage;
using Microkernel.Model.History;

namespace Microkernel.Journal.Tests;

/// <summary>A journal in a folder of its own, with records whose content is their number.</summary>
internal sealed class TestJournal : IDisposable
{
    public static readonly DateTimeOffset Noon = new(2026, 12, 19, 12, 0, 0, TimeSpan.Zero);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mkj");

    public string Folder => _folder.FullName;

    /// <summary>What was said of damaged files.</summary>
    public List<string> Rescued { get; } = [];

    public JournalWriter Write(long bytesMax = JournalOptions.BytesMaxDefault) =>
        new(new JournalOptions(Folder) { BytesMax = bytesMax }, (_, what) => Rescued.Add(what));

    /// <summary>Returns the numbers of the records that fit.</summary>
    public List<int> Read(ReadRequest request) =>
        [.. new JournalReader(Folder).Read(request).Select(record => BitConverter.ToInt32(record.Content.Span))];

    public static JournalRecord Record(int number, DateTimeOffset time, int size = 4, params string[] subjects)
    {
        var content = new byte[size];
        new Random(number).NextBytes(content);
        BitConverter.TryWriteBytes(content, number);
        return new JournalRecord
        {
            Node = "node1",
            Sequence = Sequence.Of(time),
            Subjects = { subjects },
            Content = ByteString.CopyFrom(content),
        };
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
