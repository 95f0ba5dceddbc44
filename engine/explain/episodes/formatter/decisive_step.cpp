#include "engine/explain/episodes/decisive_step.h"

#include <array>

namespace lightcone::explain::episodes {

std::string textOf(const DecisiveStep& step, const trace::RunInfo& about,
                   const render::Vocabulary& vocabulary)
{
    const auto title = render::titleWithSimilar(
        render::narrationOf(step.sentence, about, vocabulary).title, step.count - 1, vocabulary);
    return render::joinedSentences(
        render::sentenceOfTitle(title, vocabulary),
        step.remark.pattern.empty() ? "" : render::proseOf(step.remark, about, vocabulary));
}

std::string omissionTextOf(const DecisiveSteps& steps, const render::Vocabulary& vocabulary)
{
    return steps.omitted == 0
        ? std::string()
        : vocabulary.counted(steps.omitted, "1 earlier decisive step is not listed.",
                             "{} earlier decisive steps are not listed.");
}

std::string_view decisionNameOf(node::Decision decision)
{
    constexpr std::array<std::string_view, 3> names{"usual", "unusual", "loss"};
    return names.at(static_cast<std::size_t>(decision));
}

} // namespace lightcone::explain::episodes
