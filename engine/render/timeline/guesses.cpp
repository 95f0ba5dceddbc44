#include "engine/render/timeline/guesses.h"

#include "engine/trace/guessed_causes.h"

namespace lightcone::render {

PathItem guessedCauseMarker(Point at, ColorRole color)
{
    constexpr double reach = 4.5;
    return {
        {{at.x, at.y - reach}, {at.x + reach, at.y}, {at.x, at.y + reach}, {at.x - reach, at.y}},
        {color, 1.2},
        true,
        {ColorRole::Background},
        true};
}

std::string legendOfGuesses(const Drawing& timeline, const trace::RunInfo& about,
                            const Vocabulary& vocabulary)
{
    bool dotted = false;
    bool diamond = false;
    for (const auto& item : timeline.items) {
        if (item.hitTarget.kind == HitTarget::Kind::Message
            || item.hitTarget.kind == HitTarget::Kind::Bundle) {
            const auto* line = std::get_if<LineItem>(&item.shape);
            dotted = dotted || (line != nullptr && line->stroke.dash == Dash::Dotted);
            diamond = diamond || std::holds_alternative<PathItem>(item.shape);
        }
    }
    std::string key = diamond ? vocabulary.translate("diamond: cause is a guess") : "";
    if (dotted) {
        key += key.empty() ? "" : " · ";
        key += vocabulary.translate(trace::guessesCauses(about) ? "dotted: linked by a guess"
                                                                : "dotted: inferred, not logged");
    }
    return key;
}

} // namespace lightcone::render
