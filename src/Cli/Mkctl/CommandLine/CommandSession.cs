using System.CommandLine;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Cli.Bootstrap;
using Microkernel.Cli.Connection;
using Microkernel.Cli.Contexts;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Cli.Terminals;
using Microkernel.V1;

namespace Microkernel.Cli.CommandLine;

/// <summary>One run of one command: its arguments, its terminal, its way to the cluster.</summary>
internal sealed class CommandSession : IDisposable
{
    private static readonly TimeSpan LookTimeout = TimeSpan.FromSeconds(2);

    private readonly ParseResult _arguments;
    private readonly GlobalOptions _options;
    private TimeSpan _timeout;
    private ClusterConnection? _cluster;

    /// <summary>Creates the session; nothing is connected before the first call.</summary>
    public CommandSession(CommandEnvironment environment, ParseResult arguments, TimeSpan defaultTimeout)
    {
        _arguments = arguments;
        _options = environment.Options;
        Terminal = environment.Terminal;
        Out = Terminal.Out;
        Format = arguments.GetValue(_options.Output);
        GivenTimeout = arguments.GetValue(_options.Timeout);
        _timeout = GivenTimeout ?? defaultTimeout;
        UsesColor = !arguments.GetValue(_options.NoColor) && Terminal.AllowsColor;
        Style = new TerminalStyle(UsesColor && Terminal.OutIsTerminal);
    }

    /// <summary>Gets the terminal.</summary>
    public Terminal Terminal { get; }

    /// <summary>Gets where the result goes: standard output, or a screen that is shown again and again.</summary>
    public TextWriter Out { get; private set; }

    /// <summary>Gets whether the result is shown again and again, which leaves no room beside it.</summary>
    public bool IsLive => Out != Terminal.Out;

    /// <summary>Gets how long the user wants to wait; null where that was not said.</summary>
    public TimeSpan? GivenTimeout { get; }

    /// <summary>Gets the form of the result.</summary>
    public OutputFormat Format { get; }

    /// <summary>Gets whether the result is for people.</summary>
    public bool IsForPeople => Format is OutputFormat.Table or OutputFormat.Wide;

    /// <summary>Gets whether colour may be used on a terminal.</summary>
    public bool UsesColor { get; }

    /// <summary>Gets the colours of standard output.</summary>
    public TerminalStyle Style { get; }

    /// <summary>
    /// Gets the columns that a table may take: the terminal's; null, for as many as it needs, where it is wide or goes
    /// to a file or program.
    /// </summary>
    public int? TableWidth => Format == OutputFormat.Wide || !Terminal.OutIsTerminal ? null : Terminal.Width;

    /// <summary>Gets the way to the cluster.</summary>
    public ClusterConnection Cluster => _cluster ??= Connect();

    /// <summary>
    /// Gets by which files the cluster is called: those of the command line, the environment, the context.
    /// </summary>
    public ClientCredentials UsedCredentials => GivenCredentials.Or(Target.Credentials);

    /// <summary>Gets the servers that the command line names; empty for none.</summary>
    public IReadOnlyList<ServerAddress> GivenServers => Value(_options.Server) is { Length: > 0 } servers
        ? ServerAddress.ParseList(string.Join(',', servers), "--server")
        : [];

    /// <summary>
    /// Gets whether the command line or the environment say which cluster is meant, rather than a file of long ago.
    /// </summary>
    public bool IsClusterNamed => GivenServers.Count > 0 || Value(_options.Context) is not null
        || !string.IsNullOrEmpty(Terminal.Environment(ServerSelector.Variable));

    /// <summary>Gets what the command line and the environment say of certificates.</summary>
    public ClientCredentials GivenCredentials => _options.Credentials(_arguments, Terminal.Environment);

    /// <summary>Calls this server from now on, whatever the command line and contexts say.</summary>
    public void ConnectTo(ServerAddress server)
    {
        _cluster?.Dispose();
        _cluster = new ClusterConnection([server], GivenCredentials, _timeout, Terminal.Time);
    }

    /// <summary>Calls the context's servers from now on, even where the local socket would do.</summary>
    public void ConnectWithCertificate()
    {
        _cluster?.Dispose();
        _cluster = new ClusterConnection(Target.Servers, UsedCredentials, _timeout, Terminal.Time);
    }

    /// <summary>
    /// Calls, where there is a choice, another server than the one on a node that is about to lose its power: it could
    /// not answer any more.
    /// </summary>
    public async Task AvoidAsync(string node, CancellationToken cancellation)
    {
        var others = new List<ServerAddress>();
        foreach (var server in Cluster.Servers.Count > 1 ? Cluster.Servers : [])
        {
            using var one = new ClusterConnection([server], UsedCredentials, LookTimeout, Terminal.Time);
            try
            {
                var status = await one.CallAsync(
                    (invoker, options) =>
                        new ClusterService.ClusterServiceClient(invoker)
                            .GetStatusAsync(new GetStatusRequest(), options),
                    cancellation, isRead: true);
                if (status.Node != node)
                {
                    others.Add(server);
                }
            }
            catch (CommandFailure)
            {
                // One that does not answer is of no use here.
            }
        }

        if (others.Count > 0)
        {
            _cluster?.Dispose();
            _cluster = new ClusterConnection(others, UsedCredentials, _timeout, Terminal.Time);
        }
    }

    /// <summary>Returns the value of an option.</summary>
    public T? Value<T>(Option<T> option) => _arguments.GetValue(option);

    /// <summary>Gets whether the command was given <c>--force</c>, whatever else that means to it.</summary>
    public bool IsForced => _arguments.CommandResult.Command.Options.OfType<Option<bool>>()
        .Any(option => option.Name == ClusterCommand.Force && _arguments.GetValue(option));

    /// <summary>Returns the value of an argument that must be given.</summary>
    public T Value<T>(Argument<T> argument) => KindPrefix.Remove(argument, _arguments.GetRequiredValue(argument));

    /// <summary>Returns the value of an argument that may be left out.</summary>
    public T? OptionalValue<T>(Argument<T> argument) => KindPrefix.Remove(argument, _arguments.GetValue(argument));

    /// <summary>Calls the cluster; shows on a terminal what takes longer than a second.</summary>
    /// <param name="doing">What is done, as "Fencing vapp2".</param>
    /// <param name="call">Starts the call.</param>
    /// <param name="cancellation">Ends it early.</param>
    public async Task<T> CallAsync<T>(
        string doing, Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> call, CancellationToken cancellation)
    {
        var answer = await Progress.ShowAsync(this, doing, Cluster.CallAsync(call, cancellation));
        Assessments.Show(this, answer);
        return answer;
    }

    /// <summary>Reads from the cluster, likewise.</summary>
    /// <param name="doing">What is done.</param>
    /// <param name="call">Starts the call, which changes nothing.</param>
    /// <param name="cancellation">Ends it early.</param>
    public Task<T> ReadAsync<T>(
        string doing, Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> call, CancellationToken cancellation) =>
        Progress.ShowAsync(this, doing, Cluster.CallAsync(call, cancellation, isRead: true));

    /// <summary>Gives the next calls another time limit, for one that answers only when an agent has ended.</summary>
    public void AllowEachCall(TimeSpan timeout)
    {
        _timeout = timeout;
        _cluster?.Dispose();
        _cluster = null;
    }

    /// <summary>Reads how the cluster stands.</summary>
    /// <param name="doing">What is done.</param>
    /// <param name="cancellation">Ends it early.</param>
    public Task<GetStatusResponse> ReadStatusAsync(string doing, CancellationToken cancellation) => ReadAsync(
        doing,
        (invoker, options) =>
            new ClusterService.ClusterServiceClient(invoker).GetStatusAsync(new GetStatusRequest(), options),
        cancellation);

    /// <summary>Prints an answer for programs, or lets it be printed for people.</summary>
    /// <param name="answer">The answer.</param>
    /// <param name="names">Lines for <c>-o name</c>.</param>
    /// <param name="show">Prints it for people.</param>
    public void Print(IMessage answer, IEnumerable<string> names, Action show)
    {
        switch (Format)
        {
            case OutputFormat.Json:
                Out.WriteLine(MessageText.Json(answer));
                break;
            case OutputFormat.Yaml:
                Out.Write(MessageText.Yaml(answer));
                break;
            case OutputFormat.Name:
                foreach (var name in names)
                {
                    Out.WriteLine(name);
                }

                break;
            default:
                show();
                break;
        }
    }

    /// <summary>Sends everything that follows somewhere else, remarks too.</summary>
    public void Redirect(TextWriter to) => Out = to;

    /// <summary>Writes a remark for people to standard error.</summary>
    public void Remark(string text, Tone tone = Tone.Plain) => (IsLive ? Out : Terminal.Error)
        .WriteLine(new TerminalStyle(UsesColor && Terminal.ErrorIsTerminal).Paint(SafeText.Lines(text), tone));

    /// <inheritdoc/>
    public void Dispose() => _cluster?.Dispose();

    private ClusterTarget Target => ServerSelector.Select(
        Value(_options.Server) ?? [], Value(_options.Context), Terminal.Environment);

    /// <summary>Root on the first node takes the socket too, because TLS takes longer than most commands.</summary>
    private ClusterConnection Connect()
    {
        var target = Target;
        var isLocal = !IsClusterNamed && GivenCredentials == new ClientCredentials() && Environment.IsPrivilegedProcess
            && File.Exists(Terminal.LocalCore.EndPoint.ToString()) && AdminContext.LeadsHere(target, HostAddresses.All);
        return new(
            isLocal ? [Terminal.LocalCore] : target.Servers, GivenCredentials.Or(target.Credentials), _timeout,
            Terminal.Time);
    }
}
