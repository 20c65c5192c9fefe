using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Microkernel.EndToEnd.Machines;

/// <summary>Talks to QEMU itself by its machine protocol, QMP.</summary>
public sealed class QemuMonitor : IAsyncDisposable
{
    private readonly NetworkStream _stream;
    private readonly StreamReader _reader;

    private QemuMonitor(Socket socket)
    {
        _stream = new NetworkStream(socket, ownsSocket: true);
        _reader = new StreamReader(_stream);
    }

    /// <summary>Connects to the socket of a QEMU that is running.</summary>
    public static async Task<QemuMonitor> ConnectAsync(string path, CancellationToken cancellationToken)
    {
        var monitor = new QemuMonitor(await UnixSocket.ConnectAsync(path, cancellationToken));
        await monitor._reader.ReadLineAsync(cancellationToken);
        await monitor.ExecuteAsync("qmp_capabilities", null, cancellationToken);
        return monitor;
    }

    /// <summary>Runs a command and returns what it returns.</summary>
    /// <exception cref="InvalidOperationException">QEMU refused; the message is QEMU's.</exception>
    public async Task<JsonNode?> ExecuteAsync(
        string command, JsonObject? arguments, CancellationToken cancellationToken)
    {
        var request = new JsonObject
        {
            ["execute"] = command,
            ["arguments"] = arguments?.DeepClone() ?? new JsonObject(),
        };
        await _stream.WriteAsync(JsonSerializer.SerializeToUtf8Bytes(request), cancellationToken);
        while (await _reader.ReadLineAsync(cancellationToken) is { } line)
        {
            // Events come in between.
            var answer = JsonNode.Parse(line)!.AsObject();
            if (answer.ContainsKey("return"))
            {
                return answer["return"];
            }

            if (answer["error"] is { } error)
            {
                throw new InvalidOperationException($"QEMU refuses '{command}': {error["desc"]}");
            }
        }

        throw new IOException($"QEMU ended during '{command}'.");
    }

    /// <summary>Runs a command of the monitor for people, which alone can save a machine's state.</summary>
    /// <exception cref="InvalidOperationException">It answered anything: then it has failed.</exception>
    public async Task ExecuteHumanAsync(string line, CancellationToken cancellationToken)
    {
        var answer = await ExecuteAsync(
            "human-monitor-command", new JsonObject { ["command-line"] = line }, cancellationToken);
        if ((string?)answer is { Length: > 0 } text)
        {
            throw new InvalidOperationException($"QEMU refuses '{line}': {text.Trim()}");
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _reader.Dispose();
        await _stream.DisposeAsync();
    }
}
