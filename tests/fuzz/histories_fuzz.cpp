#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/core/check.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace {

using namespace lightcone;

void checkViolation(const analysis::checkers::CheckedHistory& checked,
                    const analysis::checkers::Verdict& violation, std::size_t lines)
{
    const auto isLine = [&](std::uint64_t event) {
        return checked.lines.contains(event) && checked.lines.at(event) <= lines;
    };
    check(std::ranges::count(checked.rules, violation.rule, &node::InvariantCard::name) > 0,
          "a rule that the judge lists");
    check(!violation.text.empty() && isLine(violation.event.value), "a breach with its line");
    const auto& operations = violation.explanation.operations;
    for (const auto& each : operations) {
        check(each.request != 0 && isLine(each.request) && isLine(each.reply),
              "an operation with its lines");
    }
    for (const auto& step : violation.explanation.steps) {
        check(step.from < operations.size() && step.to < operations.size() && !step.text.empty(),
              "a step between operations");
    }
}

} // namespace

/// Any bytes are a history with a verdict, or one error. What a model forbids, the stronger ones
/// forbid too. The fuzzer `edn` has the histories that are searched for an order.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string_view text(reinterpret_cast<const char*>(data),
                                std::min<std::size_t>(size, 8192));
    const auto lines = static_cast<std::size_t>(std::ranges::count(text, '\n')) + 1;
    analysis::checkers::HistoryOptions options{"", analysis::checkers::Isolation::ReadUncommitted};
    const auto workload = analysis::checkers::workloadOf(describe::TextSource::of(text), options);
    if (workload && *workload == analysis::checkers::linearizableWorkload) {
        return 0;
    }
    auto broken = analysis::checkers::Isolation::None;
    for (const auto model : analysis::checkers::allIsolations()) {
        options.isolation = model;
        const auto checked = analysis::checkers::checkHistoryText(text, options);
        if (!checked) {
            check(!checked.error().message.empty() && checked.error().line <= lines,
                  "an error with a line of the text");
            return 0;
        }
        for (const auto& violation : checked->verdict.violations) {
            checkViolation(*checked, violation, lines);
        }
        const bool good = checked->verdict.violations.empty();
        check(!good || !implies(model, broken), "a stronger model that forbids more");
        check(good || !implies(checked->verdict.holding, model), "no broken model that holds");
        broken = good ? broken : broken | model;
        if (!checked->isolation) {
            return 0;
        }
    }
    return 0;
}
