#include "engine/real/support/hosting/saving.h"

#include "engine/trace/formats/lightcone_file.h"

namespace lightcone::real::support::hosting {

Result<void> save(const trace::LoggedStates& states, EventId last, const std::string& path,
                  const std::vector<analysis::checkers::Check>& checks, const Progress& progress)
{
    const auto trace = states.trace()->fork(last, states.trace()->about());
    const auto end = last ? (*trace)[last].at : Instant{};
    for (std::size_t i = 0; i < checks.size(); ++i) {
        if (!checks[i].recorded
            && checks[i].verdict.status() != analysis::checkers::VerdictStatus::Holds) {
            auto event = analysis::checkers::verdictEvent(
                analysis::checkers::Verdict::notChecked("the run was saved before it was judged"),
                static_cast<std::uint16_t>(i));
            event.at = end;
            trace->record(EventId(trace->size() + 1), std::move(event));
        }
    }
    const trace::LoggedStates saved(trace, states.log());
    return trace::formats::saveLightcone(path, *trace, EventId(trace->size()),
                                         {&saved, {}, progress});
}

} // namespace lightcone::real::support::hosting
