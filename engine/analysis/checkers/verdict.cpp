#include "engine/analysis/checkers/verdict.h"

#include <array>
#include <utility>

namespace lightcone::analysis::checkers {

std::string_view nameOf(VerdictStatus status)
{
    constexpr std::array<std::string_view, 4> names{"not judged", "holds", "suspect", "broken"};
    return names.at(static_cast<std::size_t>(status));
}

Verdict::Verdict(VerdictStatus status, std::string why, EventId at)
    : text(std::move(why))
    , event(at)
    , m_status(status)
    , m_vacuous(false)
{
}

Verdict Verdict::holds(std::uint64_t examined, std::string lacking)
{
    auto verdict =
        examined > 0 ? Verdict(VerdictStatus::Holds, {}, {}) : notChecked(std::move(lacking));
    verdict.m_examined = examined;
    verdict.m_vacuous = examined == 0;
    return verdict;
}

Verdict Verdict::violated(std::string how, EventId event)
{
    return {VerdictStatus::Violated, std::move(how), event};
}

Verdict Verdict::suspect(std::string how, EventId event)
{
    return {VerdictStatus::Suspect, std::move(how), event};
}

Verdict Verdict::suspectWithDoubt(std::string how, std::string_view doubt, EventId event)
{
    auto verdict = suspect(how + ", but " + std::string(doubt), event);
    verdict.m_finding = std::move(how);
    return verdict;
}

Verdict Verdict::notChecked(std::string why, EventId event)
{
    return {VerdictStatus::NotChecked, std::move(why), event};
}

Verdict Verdict::forRule(std::string_view name) &&
{
    rule = name;
    return std::move(*this);
}

} // namespace lightcone::analysis::checkers
