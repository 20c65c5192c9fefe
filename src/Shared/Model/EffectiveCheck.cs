using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>The settings of a check, with their defaults.</summary>
public static class EffectiveCheck
{
    extension(CheckSpec check)
    {
        public TimeSpan EffectiveInterval => check.Interval?.ToTimeSpan() ?? TimeSpan.FromSeconds(2);

        public TimeSpan EffectiveTimeout => check.Timeout?.ToTimeSpan() ?? TimeSpan.FromSeconds(5);

        public TimeSpan EffectiveStartTimeout => check.StartTimeout?.ToTimeSpan() ?? TimeSpan.FromMinutes(1);

        public uint EffectiveRestarts => check.HasRestarts ? check.Restarts : 3;
    }
}
