using System.Collections;
using Grpc.Core;
using Microkernel.Api.Configuration;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.Operations;

/// <summary>
/// Prepares this core to be replaced by another program, and ends it: actions are finished and leadership is
/// transferred, while resources and drivers keep running.
/// </summary>
internal sealed partial class CoreUpgrade(
    LocalNode local, DriverRegistry drivers, IQuorum quorum, ClusterTracker tracker, KernelContext kernel,
    NodeIdentity self, TimeProvider time, IHostApplicationLifetime lifetime, ILogger<CoreUpgrade> logger)
{
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan ActionsTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan HandoverTimeout = TimeSpan.FromSeconds(10);

    // The caller's answer is on its way when the server goes down.
    private static readonly TimeSpan AnswerTime = TimeSpan.FromMilliseconds(200);

    private bool _isUnderWay;

    /// <summary>The program that continues after this one; null when the core just ends.</summary>
    public string? Successor { get; private set; }

    /// <summary>Prepares the replacement, and begins it once the caller has been answered.</summary>
    /// <exception cref="RpcException">It cannot be; then nothing has changed.</exception>
    public Task<UpgradeCoreResponse> BeginAsync(string program, Task answered, CancellationToken ct) =>
        kernel.InvokeAsync(() => PrepareAsync(program, answered, ct));

    private async Task<UpgradeCoreResponse> PrepareAsync(string program, Task answered, CancellationToken ct)
    {
        if (_isUnderWay)
        {
            throw CallErrors.Precondition($"an upgrade of the core of {self.Node} is under way");
        }

        _isUnderWay = true;
        try
        {
            var path = program.Length == 0 ? ProgramReplacement.OwnPath : program;
            var version = await kernel.OffloadAsync(() => CheckProgramAsync(path, ct));
            if (SupportedVersions.IsTooOld(version))
            {
                throw CallErrors.Precondition(
                    $"{path} is version {version}, and a running cluster goes back only to {SupportedVersions.Oldest}");
            }

            CheckQuorum();
            if (!await local.TryCloseAsync(ActionsTimeout, ct))
            {
                throw CallErrors.Unavailable(
                    $"actions on {self.Node} did not end within {ActionsTimeout.TotalSeconds} s");
            }

            await HandLeadershipOverAsync(ct);
            Successor = path;
            LogReplaced(logger, self.Version, path, version);
            kernel.Spawn(kernel.OffloadAsync(() => EndAsync(answered)));
            return new UpgradeCoreResponse { Program = path, Version = version, CoreEpoch = self.CoreEpoch };
        }
        catch
        {
            local.Open();
            _isUnderWay = false;
            throw;
        }
    }

    private async Task EndAsync(Task answered)
    {
        await answered;
        await Task.Delay(AnswerTime, time);
        lifetime.StopApplication();
    }

    /// <summary>Asks the new program whether it could run with this core's settings; answers its version.</summary>
    private static async Task<string> CheckProgramAsync(string path, CancellationToken ct)
    {
        if (!Path.IsPathRooted(path))
        {
            throw CallErrors.Invalid($"program: got '{path}', expected an absolute path");
        }

        if (!File.Exists(path))
        {
            throw CallErrors.NotFound($"program: there is no {path} on this node");
        }

        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(CheckTimeout);
        ToolResult result;
        try
        {
            result = await Tool.RunAsync(
                new ToolRun
                {
                    Path = path,
                    Arguments = [.. Environment.GetCommandLineArgs()[1..], "--" + CoreProgram.CheckOption],
                    Environment = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
                        .ToDictionary(variable => $"{variable.Key}", variable => $"{variable.Value}"),
                    WorkingDirectory = Environment.CurrentDirectory,
                    SeparateOutput = true,
                },
                limit.Token);
        }
        catch (ToolStartException e)
        {
            throw CallErrors.Invalid($"program: {e.Message}");
        }
        var words = result.StandardOutput.Trim().Split(' ');
        if (result.ExitCode != 0 || words is not [CoreProgram.Name, var version, ..])
        {
            throw CallErrors.Invalid(
                $"program: {path} does not take this core's settings (exit code {result.ExitCode}): "
                + $"{result.Output.Trim()}");
        }

        return version.TrimEnd(':');
    }

    /// <summary>Without this node the others must still decide, where there are enough of them at all.</summary>
    private void CheckQuorum()
    {
        var swap = drivers.Drivers.Select(driver => driver.Name).FirstOrDefault(drivers.IsSwapping);
        if (swap is not null)
        {
            throw CallErrors.Precondition($"driver {swap} of {self.Node} is being replaced: wait for its end");
        }

        var others = OthersOnline().Count(quorum.Votes);
        if (quorum.Voters > 2 && quorum.Votes(self.Node) && others < quorum.Voters / 2 + 1)
        {
            throw CallErrors.Precondition(
                $"without {self.Node} the group would lose its quorum: only {others} of {quorum.Voters - 1} others "
                + $"are online");
        }
    }

    private IEnumerable<string> OthersOnline() => tracker.Current.Members
        .Where(member => member.Key != self.Node && member.Value.State == MemberState.Online)
        .Select(member => member.Key);

    private async Task HandLeadershipOverAsync(CancellationToken ct)
    {
        if (!quorum.IsLeader || quorum.Voters < 2)
        {
            return;
        }

        if (!OthersOnline().Any())
        {
            throw CallErrors.Precondition($"{self.Node} leads, and no other node is online to lead");
        }

        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(HandoverTimeout);
        try
        {
            await LeadershipTransfer.RunAsync(tracker.Current, self.Node, quorum, limit.Token);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            throw CallErrors.Unavailable($"no other node took the leadership over from {self.Node}");
        }
    }

    [LoggerMessage(1900, LogLevel.Warning,
        "This core, version {Version}, is replaced by {Program}, version {Successor}",
        EventName = "CoreReplaced")]
    private static partial void LogReplaced(ILogger logger, string version, string program, string successor);
}
