using System.Globalization;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts;

/// <summary>
/// Runs the commands of <c>mkctl node patch</c>. Output and exit code go to files: an upgrade of packages restarts this
/// very program.
/// </summary>
/// <param name="folder">Gone at each boot.</param>
internal sealed class HostCommands(string folder)
{
    private const int IdLengthMax = 64, OutputBytesMax = 64 << 10;

    private const string Wrapper =
        """at=$1; shift; (exec "$@") >>"$at.output" 2>&1; echo $? >"$at.new"; mv "$at.new" "$at.exit" """;

    private readonly Lock _lock = new();

    public bool AnyRuns => Directory.Exists(folder) && Directory.EnumerateFiles(folder, "*.output")
        .Any(output => !File.Exists(Path.ChangeExtension(output, ".exit")));

    /// <exception cref="RpcException">INVALID_ARGUMENT, or FAILED_PRECONDITION where the host cannot start
    /// it.</exception>
    public void Start(string id, IReadOnlyList<string> command)
    {
        var at = PathOf(id);
        if (command is not [{ Length: > 0 }, ..] || command.Any(word => word.Contains('\0', StringComparison.Ordinal)))
        {
            throw Invalid("command: expected a program and its arguments");
        }

        lock (_lock)
        {
            if (File.Exists(at + ".output"))
            {
                return;
            }

            try
            {
                Directory.CreateDirectory(
                    folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
                RequireIdle();
                File.WriteAllBytes(at + ".output", []);
                DetachedProcess.Start(
                    new ToolRun { Path = "/bin/sh", Arguments = ["-c", Wrapper, "sh", at, .. command] });
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or ToolStartException)
            {
                throw new RpcException(
                    new Status(StatusCode.FailedPrecondition, $"the command cannot be started: {e.Message}"));
            }
        }
    }

    /// <exception cref="RpcException">INVALID_ARGUMENT.</exception>
    public GetHostCommandResponse Read(string id, long offset)
    {
        var at = PathOf(id);
        if (offset < 0)
        {
            throw Invalid($"offset: got {offset}, expected 0 or more");
        }

        var response = new GetHostCommandResponse
        {
            BootId = File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim(),
            Started = File.Exists(at + ".output"),
        };
        if (!response.Started)
        {
            return response;
        }

        // Before the output, so that none of it is missed.
        var hasEnded = File.Exists(at + ".exit");
        using var output = File.OpenHandle(at + ".output", share: FileShare.ReadWrite);
        var bytes = new byte[OutputBytesMax];
        response.Output = ByteString.CopyFrom(bytes, 0, RandomAccess.Read(output, bytes, offset));
        if (hasEnded && response.Output.Length < OutputBytesMax)
        {
            response.ExitCode = int.Parse(File.ReadAllText(at + ".exit"), CultureInfo.InvariantCulture);
        }

        return response;
    }

    /// <summary>A command outlives a cancelled patch, and the next patch must not reboot the host under it.</summary>
    private void RequireIdle()
    {
        var running =
            from output in Directory.EnumerateFiles(folder, "*.output")
            let at = Path.ChangeExtension(output, null)
            where !File.Exists(at + ".exit")
            from process in Directory.EnumerateDirectories("/proc")
            where IsWrapper(process, at)
            select Path.GetFileName(process);
        if (running.FirstOrDefault() is { } id)
        {
            throw new Google.Rpc.Status
            {
                Code = (int)StatusCode.FailedPrecondition,
                // The mkctl of 0.4.0 searches for the words "still runs, under process".
                Message = $"the command of an earlier patch or migration still runs, under process {id}",
                Details = { Any.Pack(new CallFailure { Code = CallFailureCode.HostBusy }) },
            }.ToRpcException();
        }
    }

    private static bool IsWrapper(string process, string at)
    {
        try
        {
            return File.ReadAllText(Path.Combine(process, "cmdline")).Split('\0').Contains(at);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private string PathOf(string id) =>
        id.Length is > 0 and <= IdLengthMax && id.All(one => char.IsAsciiLetterOrDigit(one) || one == '-')
            ? Path.Combine(folder, id)
            : throw Invalid($"id: got '{id}', expected 1 to {IdLengthMax} letters, digits and dashes");

    private static RpcException Invalid(string message) => new(new Status(StatusCode.InvalidArgument, message));
}
