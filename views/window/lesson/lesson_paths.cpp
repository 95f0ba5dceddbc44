#include "views/window/lesson/lesson_paths.h"

#include "engine/lessons/puzzles/puzzle_library.h"
#include "engine/session/runner/recording.h"

#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace lightcone::window {
namespace {

constexpr int maxNodesInColumn = 5;

/// Returns the first sentence of a lesson's summary, which states the lesson's question.
QString firstSentence(const QString& text)
{
    static const QRegularExpression end(QStringLiteral("[.?!](?=\\s|$)|[。？！]"));
    const auto found = end.match(text);
    return found.hasMatch() ? text.left(found.capturedEnd()) : text;
}

} // namespace

std::vector<pages::start::LessonPathInfo> LessonPaths::read(const WindowContext& shared)
{
    std::vector<pages::start::LessonPathInfo> paths;
    for (const auto& shelf : shared.services.lessonGroups(QLocale().name())) {
        pages::start::LessonPathInfo path{
            shelf.title, shelf.subtitle.isEmpty() ? shelf.summary : shelf.subtitle, {}, {}};
        if (!shelf.items.empty()) {
            // Use the second lesson for the thumbnail. The first lesson introduces the problem,
            // often on a single server.
            path.cluster = clusterOf(shelf.items[shelf.items.size() > 1 ? 1 : 0].path);
        }
        for (const auto& item : shelf.items) {
            path.lessons.push_back({item.title, firstSentence(item.summary), item.path,
                                    item.minutes, shared.settings.hasFinished(item.path), item.core,
                                    item.topics, item.englishTitle, item.summary, item.borrowed});
        }
        path.id = shelf.id;
        path.holdsPuzzles = shelf.id == QLatin1String(lessons::puzzleFolderName);
        path.hasCluster = std::ranges::contains(shared.services.protocols, shelf.id,
                                                &pages::start::ProtocolInfo::id);
        paths.push_back(std::move(path));
    }
    return paths;
}

/// Returns a thumbnail of the cluster that the lesson starts.
pages::start::ClusterThumbnail LessonPaths::clusterOf(const QString& lesson)
{
    if (const auto known = m_clusters.find(lesson); known != m_clusters.end()) {
        return known->second;
    }
    pages::start::ClusterThumbnail cluster;
    if (const auto plan = session::loadPlan(lesson.toStdString())) {
        const auto& about = (*plan)->about;
        std::map<std::uint32_t, int> tiers;
        cluster.ring = about.card.layout == node::Layout::Ring;
        for (const auto& member : about.members) {
            auto& count = tiers[cluster.ring ? 0 : member.tier];
            count = std::min(count + (member.spare ? 0 : 1), maxNodesInColumn);
        }
        cluster.columns.clear();
        for (const auto& [tier, count] : tiers) {
            cluster.columns.push_back(count);
        }
    }
    return m_clusters[lesson] = cluster;
}

} // namespace lightcone::window
