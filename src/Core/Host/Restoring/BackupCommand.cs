using System.CommandLine;
using Microkernel.Api.Configuration;
using Microkernel.Model;

namespace Microkernel.Core.Restoring;

/// <summary>A command that mkctl leaves to this program, because it needs a backup and the node's settings.</summary>
internal abstract class BackupCommand : Command
{
    private readonly Argument<string> _file = new("FILE") { Description = "The file that mkctl backup wrote." };
    private readonly Option<bool> _passphrase = new("--passphrase-stdin")
    {
        Description = "Read the passphrase of the backup's keys from standard input.",
    };

    /// <param name="name">Its name.</param>
    /// <param name="description">Its help.</param>
    /// <param name="failure">How its errors begin.</param>
    protected BackupCommand(string name, string description, string failure)
        : base(name, description)
    {
        Add(_file);
        Add(_passphrase);
        SetAction((parsed, _) => RunAsync(parsed, failure));
    }

    protected abstract Task RunAsync(ParseResult parsed, string file, string? passphrase);

    /// <summary>Reads one line, because the caller may keep the pipe open.</summary>
    private static string ReadPassphrase()
    {
        using var input = Console.OpenStandardInput();
        return InputText.ReadLine(input, "stdin", Limits.InputCharacters).TrimEnd('\r');
    }

    private async Task<int> RunAsync(ParseResult parsed, string failure)
    {
        try
        {
            var passphrase = parsed.GetValue(_passphrase) ? ReadPassphrase() : null;
            await RunAsync(parsed, parsed.GetRequiredValue(_file), passphrase);
            return 0;
        }
        catch (CoreOptionsException e)
        {
            await Console.Error.WriteLineAsync($"microkerneld: {e.Message}");
            return 2;
        }
        catch (Exception e) when (e is IOException or InvalidDataException or UnauthorizedAccessException
            or ArgumentException or FormatException)
        {
            await Console.Error.WriteLineAsync($"microkerneld: {failure}: {e.Message}");
            return 1;
        }
    }
}
