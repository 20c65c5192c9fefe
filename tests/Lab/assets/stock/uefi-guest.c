/* A UEFI program that prints, once a second, how often it has booted according to a variable and according to the TPM,
   and the last key that was pressed. The numbers in brackets are places in the tables of the UEFI specification. */
typedef unsigned long word;
typedef __attribute__((ms_abi)) word (*service)();
struct guid { unsigned a; unsigned short b, c; unsigned char d[8]; };

/* Returns resetCount of TPM2_ReadClock, which the TPM stores at each start. */
static unsigned char tpm_resets(service locate_protocol)
{
    struct guid tcg2 = { 0x607f766c, 0x7455, 0x42be, { 0x93, 0x0b, 0xe4, 0xd7, 0x6d, 0xb2, 0x72, 0x0f } };
    unsigned char command[] = { 0x80, 1, 0, 0, 0, 10, 0, 0, 1, 0x81 }, answer[64];
    service *tpm;
    if (locate_protocol(&tcg2, 0L, &tpm) || tpm[3](tpm, sizeof command, command, sizeof answer, answer))
        return 0;
    return answer[29];
}

__attribute__((ms_abi)) word start(void *image, service **system)
{
    service *keyboard = system[6], *screen = system[8], *runtime = system[11], *boot = system[12];
    service get_variable = runtime[9], set_variable = runtime[11], set_watchdog = boot[32];
    struct guid vendor = { 0x4d4b0001, 1, 1, { 1 } };
    unsigned short line[] = u"boots=0 resets=0 key=-\r\n", key[2];
    word boots = 0, size = sizeof boots, lasting = 7;

    set_watchdog(0L, 0L, 0L, 0L);
    get_variable(u"Boots", &vendor, 0L, &size, &boots);
    boots++;
    set_variable(u"Boots", &vendor, lasting, sizeof boots, &boots);
    line[6] += boots;
    line[15] += tpm_resets(boot[40]);
    for (;;) {
        if (!keyboard[1](keyboard, key))
            line[21] = key[1];
        screen[1](screen, line);
        /* The firmware's timer ticks 100 times a second. Its own wait would keep the processor busy. */
        for (int tick = 0; tick < 100; tick++)
            __asm__("hlt");
    }
}
