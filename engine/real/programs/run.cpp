#include "engine/real/programs/run.h"

#include "engine/real/programs/host.h"

#include <algorithm>

namespace lightcone::real::programs {

namespace {

void playToTheEnd(Host& host, const std::function<bool()>& stopped)
{
    host.setMode(Host::Mode::Playing);
    (void)host.give({Input::Kind::Start});
    while (!host.world().over()) {
        host.turn(std::chrono::milliseconds(50));
        if (stopped()) {
            (void)host.give({Input::Kind::Failure, {}, "it was stopped before it could be judged"});
        }
    }
}

} // namespace

bool Finished::good() const
{
    return began && problem.empty() && !unexpected
        && std::ranges::count(lines, scenario::interpreter::LineReport::Is::Failed,
                              &scenario::interpreter::LineReport::is)
        == 0;
}

Finished run(const Settings& settings, const std::function<bool()>& stopped,
             const Listener& listener)
{
    const support::process::Watchdog watchdog;
    Host host(settings, watchdog);
    host.world().listen(listener);
    playToTheEnd(host, stopped);
    return host.world().result();
}

std::shared_ptr<const KeptRun> runAndKeep(std::shared_ptr<const Settings> settings,
                                          const std::function<bool()>& stopped)
{
    const support::process::Watchdog watchdog;
    Host host(*settings, watchdog, std::make_shared<Tape>());
    playToTheEnd(host, stopped);
    return std::make_shared<const KeptRun>(KeptRun{std::move(settings), host.world().result(),
                                                   host.tape(), host.world().acts(), host.now()});
}

} // namespace lightcone::real::programs
