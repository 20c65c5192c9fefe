using System.CommandLine;

namespace Microkernel.EndToEnd.Machines;

/// <summary>Builds what virtual machines start from.</summary>
public static class ImageCommand
{
    /// <summary>Creates <c>lab image</c>.</summary>
    public static Command Create()
    {
        var command = new Command("image", "Build what virtual machines start from unless it is there; say where.");
        command.SetAction(async (_, token) =>
        {
            if (MachineRequirements.Missing(machines: 1) is { } missing)
            {
                await Console.Error.WriteLineAsync(missing, CancellationToken.None);
                return 1;
            }

            await MachineImage.PrepareAsync(token);
            await Console.Out.WriteLineAsync(MachineImage.Directory, CancellationToken.None);
            return 0;
        });
        return command;
    }
}
