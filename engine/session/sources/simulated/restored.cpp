#include "engine/session/sources/simulated/restored.h"

#include "engine/session/saving/session_metadata.h"
#include "engine/session/sources/simulated/simulated_source.h"

#include <algorithm>

namespace lightcone::session {

RestoredTree treeOf(std::vector<RestoredBranch> branches)
{
    RestoredTree tree;
    const auto finder = std::make_shared<StateFinder>();
    for (auto& branch : branches) {
        const auto& saved = branch.saved;
        const auto& run = branch.simulation->run();
        const auto& acts = *run.interventions();
        const auto forkedAt = std::min(saved.forkedAt, run.last());
        const auto inherited = static_cast<std::size_t>(std::ranges::count_if(
            acts, [&](const auto& each) { return each.line.when->event < forkedAt; }));
        const auto answers = std::make_shared<Answers>(readMetadata(saved.scenario).answers);
        if (run.openQuestion() && answers->contains(*run.openQuestion())) {
            branch.simulation->closeQuestion();
        }
        auto& track = tree.branches.add(
            saved.name,
            std::make_unique<SimulatedSource>(
                std::move(branch.simulation),
                SimulatedSource::InheritedState{{}, inherited, answers, finder}),
            tree.branches.find(BranchId(static_cast<std::uint32_t>(saved.parent))), forkedAt);
        track.scenarioRoot = branch.hasOwnScenario ? track.id : track.scenarioRoot;
        track.isCreatedByAct =
            track.parent && inherited < acts.size() && acts[inherited].text == saved.name;
        // A variant shares no event with its parent.
        track.isCreatedByEdit = branch.hasOwnScenario && forkedAt && !track.isCreatedByAct;
        if (saved.current) {
            tree.branches.setCurrent(track);
            const auto marked = readMetadata(branch.plan->scenario.text).opensAt;
            tree.opensAt = marked ? std::min(marked, run.last()) : run.last();
        }
        if (!branch.notice.empty() && (saved.current || tree.problem.empty())) {
            tree.problem = branch.notice;
        }
    }
    return tree;
}

} // namespace lightcone::session
