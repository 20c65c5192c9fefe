using Grpc.Core;

namespace Microkernel.Kernel.Drivers;

/// <summary>No driver of this node runs an agent now: nothing was begun.</summary>
internal sealed class NoDriverException(string node, string agent)
    : NotBegunException(new Status(StatusCode.Unavailable, $"no driver on {node} runs {agent}"));
