#include "engine/real/programs/run.h"

#include "engine/real/programs/host.h"

#include <algorithm>

namespace lightcone::real::programs {

namespace {

void playToTheEnd(ProgramHost& host, const std::function<bool()>& stopped)
{
    host.setMode(ProgramHost::Mode::Playing);
    (void)host.submitInput({RunInput::Kind::Start});
    while (!host.programRun().over()) {
        host.runOnce(std::chrono::milliseconds(50));
        if (stopped()) {
            (void)host.submitInput(
                {RunInput::Kind::Failure, {}, "it was stopped before it could be judged"});
        }
    }
}

} // namespace

bool ProgramRunResult::passed() const
{
    return began && problem.empty() && !hasUnexpectedViolation
        && !std::ranges::contains(lines, scenario::interpreter::LineReport::Status::Failed,
                                  &scenario::interpreter::LineReport::status);
}

ProgramRunResult run(const ProgramSettings& settings, const std::function<bool()>& stopped,
                     const LineListener& listener)
{
    const support::process::Watchdog watchdog;
    ProgramHost host(settings, watchdog);
    host.programRun().setListener(listener);
    playToTheEnd(host, stopped);
    return host.programRun().result();
}

std::shared_ptr<const ReplayableRun> runReplayable(std::shared_ptr<const ProgramSettings> settings,
                                                   const std::function<bool()>& stopped)
{
    const support::process::Watchdog watchdog;
    ProgramHost host(*settings, watchdog, std::make_shared<RecordedInputs>());
    playToTheEnd(host, stopped);
    return std::make_shared<const ReplayableRun>(
        ReplayableRun{std::move(settings), host.programRun().result(), host.tape(),
                      host.programRun().acts(), host.now()});
}

} // namespace lightcone::real::programs
