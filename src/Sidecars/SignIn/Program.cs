using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.SignIn.Passwords;

namespace Microkernel.SignIn;

/// <summary>The program <c>microkernel-signin</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        if (args is [PasswordProcess.Argument])
        {
            return PasswordProcess.Serve();
        }

        var arguments = new SignInArguments();
        var builder = new DriverHostBuilder(
            "signin",
            "Lets people sign in to the console of a Microkernel cluster: "
                + "by the accounts of this host (PAM), or by OpenID Connect.");
        foreach (var option in arguments.All)
        {
            builder.AddOption(option);
        }

        AuthenticationGrpcService? service = null;
        return await builder.AddService(Capability.Authentication, setup => service = arguments.CreateService(setup))
            .AllowIdle(unless: () => service is { CountsAttempts: true })
            .RunAsync(args);
    }
}
