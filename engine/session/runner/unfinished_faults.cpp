#include "engine/session/runner/unfinished_faults.h"

#include "engine/faults/actions/stored_act.h"

#include <span>

namespace lightcone::session {

std::vector<scenario::parser::Line> linesSoFar(const scenario::interpreter::UnfinishedFault& fault,
                                               const scenario::parser::Plan& plan,
                                               const trace::Trace& trace)
{
    using scenario::parser::LineTiming;
    auto line = plan.lines[fault.line].line;
    std::span lasting(fault.lasting);
    if (fault.completed == 0) {
        line.length.reset();
        lasting = lasting.subspan(1);
    }
    if (fault.completed <= 1) {
        line.repetition.reset();
    } else {
        line.repetition.value().times = fault.completed;
    }
    std::vector lines{line};
    for (const auto act : lasting) {
        const EventId before(act.value - 1);
        lines.push_back(
            {.when = LineTiming{LineTiming::Kind::Event, trace[act].at - trace[before].at, before},
             .statement = faults::actions::parseActEvent(trace[act]).value()});
    }
    return lines;
}

} // namespace lightcone::session
