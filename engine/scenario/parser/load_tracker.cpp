#include "engine/scenario/parser/load_tracker.h"

#include "engine/faults/actions/stored_act.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/scenario/parser/workload.h"

#include <algorithm>

namespace lightcone::scenario::parser {

void LoadTracker::update(const trace::Trace& trace, EventId last)
{
    if (m_read > last) {
        *this = {};
    }
    forEach(trace, EventId(m_read.value + 1), last, [this](EventId, const trace::Event& event) {
        const auto act = faults::actions::parseActEvent(event);
        const auto* load = act ? std::get_if<Load>(&*act) : nullptr;
        if (load != nullptr) {
            m_load = *load;
            const auto limit = std::ranges::find(load->settings, "duration", &Setting::key);
            const auto lasts =
                limit != load->settings.end() ? parseDuration(limit->value) : fail({});
            m_end = load->stop ? event.at
                : lasts        ? event.at + std::min<Duration>(*lasts, std::chrono::years(1))
                               : Instant::max();
        }
    });
    m_read = last;
}

std::optional<double> LoadTracker::rate() const
{
    const auto given = std::ranges::find(m_load.settings, "rate", &Setting::key);
    if (m_end != Instant::max() || given == m_load.settings.end()) {
        return std::nullopt;
    }
    const auto number = parseRate(given->value);
    return number && *number > 0 ? std::optional(*number) : std::nullopt;
}

std::string LoadTracker::lineWithRate(int requestsASecond) const
{
    auto load = m_load;
    for (auto& setting : load.settings) {
        if (setting.key == "rate") {
            setting = {"rate", std::to_string(requestsASecond) + "/s"};
        }
    }
    return faults::actions::toText(load);
}

std::optional<std::string> initialLoadLine(const trace::Trace& trace)
{
    for (EventId id(1); id.value <= trace.size() && trace[id].at == Instant{}; ++id.value) {
        const auto act = faults::actions::parseActEvent(trace[id]);
        const auto* load = act ? std::get_if<faults::actions::Load>(&*act) : nullptr;
        if (load != nullptr && !load->stop
            && !std::ranges::contains(load->settings, "duration", &faults::actions::Setting::key)) {
            return faults::actions::toText(*load);
        }
    }
    return std::nullopt;
}

std::vector<std::string> trafficSwitchLines(bool hasTraffic)
{
    if (hasTraffic) {
        return {"load stop"};
    }
    // Prefer a load with reads, because a history without reads is always linearizable.
    return {R"(load rate=20/s keys=5 mix="put:1 get:1")", "load rate=20/s keys=5",
            "load rate=20/s"};
}

} // namespace lightcone::scenario::parser
