#include "views/window/library_item.h"

#include "engine/lessons/puzzles/puzzle_library.h"
#include "engine/scenario/parser/real_systems.h"
#include "views/common/theme/text.h"
#include "views/window/lesson/scenario_translation.h"

#include <QCoreApplication>

#include <algorithm>

namespace lightcone::window {

panels::library::LibraryItem itemOf(const session::LibraryEntry& entry, const QString& language)
{
    const auto path = q(entry.file.string());
    const ScenarioTranslation translation(path, language);
    panels::library::LibraryItem item{translation.translate(q(entry.title)),
                                      translation.translate(q(entry.summary)), path, entry.minutes};
    for (const auto& name : entry.injectedBugs) {
        item.injectedBugs << q(name);
    }
    item.core = entry.core;
    for (const auto& topic : entry.topics) {
        item.topics << q(topic);
    }
    item.englishTitle = q(entry.title);
    return item;
}

panels::library::LessonGroup lessonGroupOf(const session::LearningPath& path, const QString& folder,
                                           const QString& language)
{
    const ScenarioTranslation translation(folder + QStringLiteral("/courses.txt"), language);
    const auto summary = translation.translate(q(path.summary));
    panels::library::LessonGroup shelf{QStringLiteral("Across the protocols"),
                                       translation.translate(q(path.title)),
                                       summary,
                                       {},
                                       summary,
                                       q(path.id)};
    for (const auto& entry : path.lessons) {
        shelf.items.push_back(itemOf(entry, language));
        shelf.items.back().borrowed = entry.folder != path.id;
    }
    return shelf;
}

panels::library::LessonGroup realSystemsGroup(const std::vector<session::LibraryEntry>& entries,
                                              const QString& language)
{
    panels::library::LessonGroup shelf{
        QStringLiteral("Real systems"),
        QCoreApplication::translate("lightcone::window::RealShelf", "Real systems"),
        QCoreApplication::translate(
            "lightcone::window::RealShelf",
            "Run the unmodified systems on this machine and see all their messages."),
        {},
        QCoreApplication::translate("lightcone::window::RealShelf",
                                    "A real system beside its simulation"),
        QStringLiteral("real systems")};
    for (const auto& entry : entries) {
        if (std::ranges::contains(scenario::parser::realSystems, entry.folder)) {
            shelf.items.push_back(itemOf(entry, language));
        }
    }
    return shelf;
}

panels::library::LessonGroup puzzlesGroup(const QString& resources, const QString& language)
{
    const auto summary = QCoreApplication::translate("lightcone::window::PuzzleShelf",
                                                     "Break the protocol yourself");
    panels::library::LessonGroup group{
        QStringLiteral("Across the protocols"),
        QCoreApplication::translate("lightcone::window::PuzzleShelf", "Puzzles"),
        summary,
        {},
        summary,
        QString::fromLatin1(lessons::puzzleFolderName)};
    for (const auto& entry : lessons::loadPuzzles(std::filesystem::path(resources.toStdString())
                                                  / lessons::puzzleFolderName)) {
        group.items.push_back(itemOf(entry, language));
    }
    return group;
}

} // namespace lightcone::window
