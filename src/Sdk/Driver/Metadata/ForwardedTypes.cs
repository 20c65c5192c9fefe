using System.Runtime.CompilerServices;
using Microkernel.Driver;

// Drivers that were compiled with the SDK of 0.4.0 look for these in this assembly.
[assembly: TypeForwardedTo(typeof(AgentDuration))]
[assembly: TypeForwardedTo(typeof(AgentSize))]
