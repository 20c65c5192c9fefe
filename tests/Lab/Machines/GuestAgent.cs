using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microkernel.EndToEnd.Processes;

namespace Microkernel.EndToEnd.Machines;

/// <summary>Runs commands on a virtual machine by QEMU's guest agent, which needs none of the lab's networks.</summary>
/// <param name="path">The agent's socket. It serves one caller at a time, so each request is a connection.</param>
public sealed class GuestAgent(string path)
{
    private const byte Delimiter = 0xFF;
    private const int TimedOut = 124;
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PollIntervalMax = TimeSpan.FromSeconds(2);

    /// <summary>Waits until the agent answers: the machine is up.</summary>
    /// <exception cref="TimeoutException">It does not.</exception>
    public async Task WaitAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeout);
        while (true)
        {
            try
            {
                await AskAsync("guest-ping", null, deadline.Token);
                return;
            }
            catch (Exception e) when (e is TimeoutException or IOException && !deadline.IsCancellationRequested)
            {
                // It boots.
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                throw new TimeoutException($"The machine behind '{path}' is not up after {timeout}.");
            }
        }
    }

    /// <summary>Runs a command to its end and returns its exit code and output.</summary>
    /// <param name="line">The program and its arguments; no shell comes between.</param>
    /// <param name="input">Text for its standard input; none when null.</param>
    /// <param name="timeout">Time until it is killed.</param>
    /// <param name="cancellationToken">Leaves it alone; it continues.</param>
    /// <exception cref="TimeoutException">It did not end in time.</exception>
    public async Task<CommandResult> ExecuteAsync(
        IReadOnlyList<string> line, string? input, TimeSpan timeout, CancellationToken cancellationToken)
    {
        string[] words = ["--kill-after=2", $"{timeout.TotalSeconds}", .. line];
        var request = new JsonObject
        {
            ["path"] = "/usr/bin/timeout",
            ["arg"] = new JsonArray([.. words.Select(w => (JsonNode)w)]),
            ["env"] = new JsonArray([.. Site.HostEnvironment.Variables.Select(v => (JsonNode)$"{v.Key}={v.Value}")]),
            ["capture-output"] = true,
        };
        if (input is not null)
        {
            request["input-data"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(input));
        }

        var processId = (await AskAsync("guest-exec", request, cancellationToken))!["pid"]!.DeepClone();
        var ended = await WaitForEndAsync(processId, cancellationToken);
        var code = (int?)ended["exitcode"] ?? 128 + ((int?)ended["signal"] ?? 0);
        var text = string.Join(' ', line);
        return code == TimedOut
            ? throw new TimeoutException($"'{text}' did not end in {timeout}.")
            : new CommandResult(text, code, Text(ended["out-data"]), Text(ended["err-data"]));
    }

    private async Task<JsonNode> WaitForEndAsync(JsonNode processId, CancellationToken cancellationToken)
    {
        // Each look costs the machine, so what takes long is looked at seldom.
        for (var pause = TimeSpan.FromMilliseconds(10); ; pause *= pause < PollIntervalMax ? 1.3 : 1)
        {
            var arguments = new JsonObject { ["pid"] = processId.DeepClone() };
            var status = (await AskAsync("guest-exec-status", arguments, cancellationToken))!;
            if ((bool)status["exited"]!)
            {
                return status;
            }

            await Task.Delay(pause, cancellationToken);
        }
    }

    private async Task<JsonNode?> AskAsync(string command, JsonObject? arguments, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var socket = await UnixSocket.ConnectAsync(path, cancellationToken);
        await using var stream = new NetworkStream(socket);
        // Latin-1: the delimiter is no UTF-8, and the agent writes ASCII alone.
        using var reader = new StreamReader(stream, Encoding.Latin1);
        deadline.CancelAfter(AnswerTimeout);
        try
        {
            // Whatever a caller before has left half said or unread ends here.
            await stream.WriteAsync(new[] { Delimiter }, deadline.Token);
            var id = Random.Shared.Next();
            await SendAsync("guest-sync-delimited", new JsonObject { ["id"] = id });
            while (!(await ReadAsync()).Contains($"{id}", StringComparison.Ordinal))
            {
            }

            await SendAsync(command, arguments);
            var answer = JsonNode.Parse(await ReadAsync())!;
            return answer["error"] is { } error
                ? throw new InvalidOperationException($"The guest agent refuses '{command}': {error["desc"]}")
                : answer["return"];
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException($"The guest agent behind '{path}' does not answer '{command}'.");
        }

        async Task SendAsync(string name, JsonObject? with)
        {
            var request = new JsonObject { ["execute"] = name };
            if (with is not null)
            {
                request["arguments"] = with;
            }

            byte[] bytes = [.. JsonSerializer.SerializeToUtf8Bytes(request), (byte)'\n'];
            await stream.WriteAsync(bytes, deadline.Token);
        }

        async Task<string> ReadAsync() => await reader.ReadLineAsync(deadline.Token)
            ?? throw new IOException($"The machine behind '{path}' is off.");
    }

    private static string Text(JsonNode? data) =>
        data is null ? "" : Encoding.UTF8.GetString(Convert.FromBase64String((string)data!));
}
