using System.Net;
using System.Net.Sockets;
using Grpc.Core;
using Microkernel.Cli.Tests.Cluster;
using Microkernel.Security.Certificates;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Connection;

/// <summary>A silent or slow server is passed over, and a busy one is not called unreachable.</summary>
public class SlowServerTests
{
    [Theory]
    [InlineData("cleanup web")]
    [InlineData("events")]
    public async Task Call_FirstServerTakesConnectionsAndSaysNothing_GoesToTheNext(string command)
    {
        using var frozen = Frozen();
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<CleanupRequest>(_ => new CleanupResponse());

        var run = await CommandRun.StartAsync(
            [.. command.Split(' '), "--server", $"{frozen.LocalEndPoint},{cluster.Address}"]);

        Assert.Equal((ExitCodes.Ok, 1), (run.ExitCode, cluster.Requests.Count));
    }

    [Fact]
    public async Task Read_FirstServerSlowAndTheNextSilent_TakesTheSlowAnswer()
    {
        using var nextAsked = new ManualResetEventSlim();
        using var never = new ManualResetEventSlim();
        await using var slow = await AnsweringAsync(() => nextAsked.Wait(TestContext.Current.CancellationToken));
        await using var silent = await AnsweringAsync(() =>
        {
            nextAsked.Set();
            never.Wait(TestContext.Current.CancellationToken);
        });

        var run = await CommandRun.StartAsync("plan", "--server", $"{slow.Address},{silent.Address}");
        never.Set();

        Assert.Equal((ExitCodes.Ok, "Nothing to do.\n"), (run.ExitCode, run.Output));
    }

    [Fact]
    public async Task Change_TheLeaderHangsWhileAnotherIsElected_IsSentAgainToTheServerThatAnswers()
    {
        using var frozen = Frozen();
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<CleanupRequest>(_ => cluster.Requests.Count == 1
            ? throw new RpcException(new Status(StatusCode.Unavailable, "no leader now"))
            : new CleanupResponse());

        var run = await CommandRun.StartAsync(
            "cleanup", "web", "--server", $"{cluster.Address},{frozen.LocalEndPoint}");

        Assert.Equal((ExitCodes.Ok, 2), (run.ExitCode, cluster.Requests.Count));
    }

    [Fact]
    public async Task Call_ServerTooBusyForTheHandshake_TimesOutAndIsNotCalledUnreachable()
    {
        using var frozen = Frozen();
        using var authority = CertificateAuthority.Create("office", DateTimeOffset.UtcNow);
        var ca = Path.GetTempFileName();
        PemFiles.WritePublic(ca, PemFiles.Text([authority.Certificate]));

        var run = await CommandRun.StartAsync(
            new Surroundings { Variables = new() { ["MKCTL_INSECURE"] = "0", ["MKCTL_TOKEN"] = "any" } },
            "status", "--server", $"{frozen.LocalEndPoint}", "--ca", ca, "--timeout", "4s");
        File.Delete(ca);

        Assert.StartsWith(
            $"error: {frozen.LocalEndPoint} did not answer within 4s.\nnext: It may be busy", run.Error,
            StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Timeout, run.ExitCode);
    }

    [Fact]
    public async Task Call_CancelledByAServerThatEnds_GoesToTheNextIfItReadsAndElseSaysThatTheConnectionBroke()
    {
        await using var ending = await AnsweringAsync(() => throw new RpcException(
            new Status(StatusCode.Cancelled, "")));
        ending.Answer<CleanupRequest>(_ => throw new RpcException(new Status(StatusCode.Cancelled, "")));
        await using var other = await AnsweringAsync(() => { });

        var read = await CommandRun.StartAsync("plan", "--server", $"{ending.Address},{other.Address}");
        var change = await ending.RunAsync("cleanup", "web");

        Assert.Equal((ExitCodes.Ok, ExitCodes.Unreachable), (read.ExitCode, change.ExitCode));
        Assert.StartsWith(
            $"error: The connection to {ending.Address} broke: whether it was done is not known.", change.Error,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(24)]
    [InlineData(-24)]
    public async Task Call_TheTimeOfDayJumps_IsAnsweredOrTimesOutAsEver(int hours)
    {
        var surroundings = new Surroundings { Time = new JumpingClock(TimeSpan.FromHours(hours)) };
        using var frozen = Frozen();
        await using var cluster = await AnsweringAsync(() => { });

        var answered = await CommandRun.StartAsync(surroundings, "plan", "--server", cluster.Address);
        var unanswered = await CommandRun.StartAsync(
            surroundings, "plan", "--server", $"{frozen.LocalEndPoint}", "--timeout", "1s");

        Assert.Equal((ExitCodes.Ok, ExitCodes.Timeout), (answered.ExitCode, unanswered.ExitCode));
    }

    [Fact]
    public async Task Call_TimesOutWhileThereIsNoQuorum_ReportsTheMissingQuorum()
    {
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<CleanupRequest>(_ => throw new RpcException(new Status(StatusCode.Unavailable, "no quorum")));
        var surroundings = new Surroundings { Time = new ExpiringClock(TimeSpan.FromHours(1)) };

        var run = await CommandRun.StartAsync(
            surroundings, "cleanup", "web", "--server", cluster.Address, "--timeout", "1h");

        Assert.Equal(ExitCodes.Unreachable, run.ExitCode);
        Assert.Contains("no quorum", run.Error, StringComparison.Ordinal);
    }

    /// <summary>The port of a process that does not run: its kernel takes connections.</summary>
    private static Socket Frozen()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        socket.Listen();
        return socket;
    }

    private static async Task<ScriptedCluster> AnsweringAsync(Action first) =>
        (await ScriptedCluster.StartAsync()).Answer<GetPlanRequest>(_ =>
        {
            first();
            return new GetPlanResponse();
        });

    /// <summary>A clock that stands still, except that the timeout expires in the pause before a retry.</summary>
    private sealed class ExpiringClock(TimeSpan timeout) : TimeProvider
    {
        private Action? _expire;

        public override long GetTimestamp() => 0;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            if (dueTime == timeout)
            {
                _expire += () => callback(state);
            }
            else if (dueTime == TimeSpan.FromMilliseconds(250))
            {
                _expire?.Invoke();
            }

            return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
        }
    }

    /// <summary>A clock that is set each time that it is read.</summary>
    private sealed class JumpingClock(TimeSpan step) : TimeProvider
    {
        private int _reads;

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + (step * Interlocked.Increment(ref _reads));
    }
}
