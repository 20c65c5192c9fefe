using System.Net;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.WebConsole;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Microkernel.Cli.Bootstrap;

/// <summary>Serves the console on the loopback interface until a cluster was created there.</summary>
internal static class SetupServer
{
    /// <summary>Prints the page's address, and returns when the browser has gone over to the new core.</summary>
    /// <exception cref="CommandFailure">The console is not installed.</exception>
    public static async Task RunAsync(CommandSession session, BrowserSetup setup, CancellationToken cancellation)
    {
        var files = new ConsoleFolder(session.Terminal.Environment("MICROKERNEL_CONSOLE_DIR") ?? ConsoleFolder.Default);
        if (!files.IsInstalled)
        {
            throw new CommandFailure(
                ExitCodes.Refused, "--browser: the console is not installed on this host.",
                "Install the package microkernel-console, or run 'mkctl init CLUSTER'.");
        }

        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        builder.Services.AddRoutingCore().AddSingleton(setup).AddGrpc();
        await using var app = builder.Build();
        app.Use(next => context => HttpMethods.IsGet(context.Request.Method)
            ? files.AnswerAsync(context)
            : next(context));
        app.UseGrpcWeb(new GrpcWebOptions { DefaultEnabled = true });
        app.MapGrpcService<BrowserSetup>();
        await app.StartAsync(cancellation);

        var address = new Uri(app.Urls.Single());
        session.Out.WriteLine($"{address}#/setup/{setup.Key}");
        await session.Out.FlushAsync(cancellation);
        session.Remark("Open this address in a browser on this host, or elsewhere after: "
            + $"ssh -L {address.Port}:{address.Authority} {Environment.MachineName}");
        await Task.WhenAny(setup.Finished, app.WaitForShutdownAsync(cancellation));
        await app.StopAsync(CancellationToken.None);
        cancellation.ThrowIfCancellationRequested();
    }
}
