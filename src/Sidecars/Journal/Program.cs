using System.CommandLine;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Journal.Storage;
using Microkernel.Model;
using Microsoft.Extensions.Logging;

namespace Microkernel.Journal;

/// <summary>The program <c>microkernel-journal</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        const long BytesMin = 16 << 20;
        var directory = new Option<string>("--directory")
        {
            Description = "Folder of the journal's files; belongs to it alone.",
            HelpName = "DIR",
            DefaultValueFactory = _ => JournalOptions.DirectoryDefault,
        };
        var size = new Option<long>("--size-max")
        {
            Description = "Disk that all files may take, at least 16MiB; the oldest are deleted beyond that.",
            HelpName = "SIZE",
            DefaultValueFactory = _ => JournalOptions.BytesMaxDefault,
            CustomParser = result =>
            {
                try
                {
                    if (ByteSize.Parse(result.Tokens[0].Value) is >= BytesMin and var bytes)
                    {
                        return bytes;
                    }

                    result.AddError($"--size-max: '{result.Tokens[0].Value}': expected at least 16MiB");
                }
                catch (FormatException e)
                {
                    result.AddError($"--size-max: '{result.Tokens[0].Value}': {e.Message}");
                }
                return 0;
            },
        };

        NodeJournal? journal = null;
        return await new DriverHostBuilder("journal", "Records the long-term history of a Microkernel cluster.")
            .AddOption(directory)
            .AddOption(size)
            .AddService(Capability.Journal, setup => new JournalGrpcService(setup.Session, Journal(setup)))
            .AddBackground(setup => new JournalReplicator(
                Journal(setup), setup.Session, setup.Time, setup.Loggers.CreateLogger<JournalReplicator>()))
            .RunAsync(args);

        NodeJournal Journal(DriverSetup setup) => journal ??= new NodeJournal(
            setup, new JournalOptions(setup.Value(directory)) { BytesMax = setup.Value(size) });
    }
}
