using System.Text.RegularExpressions;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Drbd.Configuration;

/// <summary>
/// The file of a resource in the folder that drbd.conf reads, so that an operator's drbdadm sees what the driver sees.
/// </summary>
internal sealed partial class ConfigurationFile(string folder, HostTool drbdadm)
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>
    /// Puts the text in place unless it is there, once drbdadm has found no fault with it, and makes sure that it
    /// counts: what is said elsewhere would leave a lost peer unfenced.
    /// </summary>
    /// <exception cref="ResourceActionException">It is not to be: the reason has drbdadm's own words.</exception>
    public async Task WriteAsync(string resource, string text, CancellationToken deadline)
    {
        var path = Path.Combine(folder, resource + ".res");
        var before = File.Exists(path) ? await File.ReadAllTextAsync(path, deadline) : null;
        if (before is not null && !IsOwn(before))
        {
            throw new ResourceActionException(
                Outcome.FailedHere,
                $"{path} is there and not this driver's: move it away, the parameters take its place");
        }

        var isKnown = await IsKnownAsync(resource, deadline);
        if (before != text)
        {
            await ReplaceAsync(path, text, deadline);
            isKnown = await IsKnownAsync(resource, deadline);
        }
        if (!isKnown)
        {
            throw new ResourceActionException(
                Outcome.FailedHere,
                $"drbdadm does not read {path}: put 'include \"{folder}/*.res\";' into /etc/drbd.conf, and see 'drbdadm dump {resource}'");
        }
    }

    private static bool IsOwn(string text) => text.StartsWith(ConfigurationText.Mark, StringComparison.Ordinal);

    /// <summary>Returns whether drbdadm knows the resource, which must be by a file of this driver's.</summary>
    private async Task<bool> IsKnownAsync(string resource, CancellationToken deadline)
    {
        var known = await drbdadm.TryRunAsync(deadline, "dump-xml", resource);
        if (Place().Match(known.StandardOutput) is not { Success: true } place)
        {
            return false;
        }

        var file = place.Groups["file"].Value;
        return IsOwn(await File.ReadAllTextAsync(file, deadline))
            ? true
            : throw new ResourceActionException(
                Outcome.FailedHere,
                $"{file}:{place.Groups["line"]} has the resource {resource}: take it out there, the parameters take its place");
    }

    private async Task ReplaceAsync(string path, string text, CancellationToken deadline)
    {
        var draft = path + ".new";
        try
        {
            await WritePrivateAsync(draft, text, deadline);
            await CheckAsync(draft, path, deadline);
            File.Move(draft, path, overwrite: true);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ResourceActionException(Outcome.FailedHere, $"{path} cannot be written: {e.Message}");
        }
        finally
        {
            File.Delete(draft);
        }
    }

    // One faulty file keeps drbdadm from every resource of the host: so all are read together before it is there.
    private async Task CheckAsync(string draft, string path, CancellationToken deadline)
    {
        var all = draft + ".all";
        var files = Directory.EnumerateFiles(folder, "*.res").Where(file => file != path)
            .Append(draft).Prepend(Path.Combine(folder, "global_common.conf")).Where(File.Exists);
        try
        {
            await WritePrivateAsync(all, string.Concat(files.Select(file => $"include \"{file}\";\n")), deadline);
            string[] check = ["--config-file", all, "sh-nop"];
            var result = await drbdadm.TryRunAsync(deadline, check);
            if (result.ExitCode != 0)
            {
                throw drbdadm.Failure(result, check, Outcome.FailedHere);
            }
        }
        finally
        {
            File.Delete(all);
        }
    }

    private static async Task WritePrivateAsync(string path, string text, CancellationToken deadline)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.Write,
            // A file that a power cut left empty would count as somebody else's.
            Options = FileOptions.WriteThrough,
            UnixCreateMode = OwnerOnly,
        };
        await using var writer = new StreamWriter(path, options);
        await writer.WriteAsync(text.AsMemory(), deadline);
    }

    [GeneratedRegex("""conf-file-line="(?<file>[^"]+):(?<line>[0-9]+)""")]
    private static partial Regex Place();
}
