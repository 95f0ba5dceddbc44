#include "views/window/lesson/lesson_shelf.h"

#include "engine/lessons/puzzles/puzzle_library.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/session/library/real_lesson.h"

#include <QFileInfo>

#include <algorithm>

namespace lightcone::window {

pages::lesson::LessonCard lessonCard(const std::vector<panels::library::LessonGroup>& shelves,
                                     const QString& path, const std::string& scenario,
                                     const ScenarioTranslation& translation, QString& followed)
{
    pages::lesson::LessonCard card;
    if (const auto parsed = scenario::parser::parseScenario(scenario)) {
        const auto add = [&](const std::vector<std::string>& texts, QStringList& to) {
            for (const auto& text : texts) {
                to << translation.translate(QString::fromStdString(text));
            }
        };
        card.title = translation.translate(QString::fromStdString(parsed->title));
        add(parsed->learned, card.takeaways);
    }
    if (card.title.isEmpty()) {
        card.title = QFileInfo(path).completeBaseName();
    }
    const auto real = session::realLessonAt(path.toStdString());
    card.hasSimulatedTwin = real && !real->twin.empty();
    const auto here = QFileInfo(path).absoluteFilePath();
    const auto isIt = [](const QString& requested) {
        return [requested](const panels::library::LibraryItem& item) {
            return QFileInfo(item.path).absoluteFilePath() == requested;
        };
    };
    auto shelf = std::ranges::find_if(shelves, [&](const panels::library::LessonGroup& group) {
        return group.id == followed && std::ranges::any_of(group.items, isIt(here));
    });
    if (shelf == shelves.end()) {
        shelf = std::ranges::find_if(shelves, [&](const panels::library::LessonGroup& group) {
            const auto item = std::ranges::find_if(group.items, isIt(here));
            return item != group.items.end() && !item->borrowed;
        });
    }
    if (shelf == shelves.end()) {
        return card;
    }
    followed = shelf->id;
    const auto item = std::ranges::find_if(shelf->items, isIt(here));
    card.protocol = shelf->title;
    card.isPuzzle = shelf->id == QLatin1String(lessons::puzzleFolderName);
    const auto isAlike = [&](const panels::library::LibraryItem& other) {
        return other.core == item->core;
    };
    card.number = static_cast<int>(std::count_if(shelf->items.begin(), item, isAlike)) + 1;
    card.count = static_cast<int>(std::ranges::count_if(shelf->items, isAlike));
    card.isAdvanced = !item->core && shelf->items.front().core;
    if (const auto next = item + 1; next != shelf->items.end()) {
        card.nextTitle = next->title;
        card.nextPath = next->path;
    }
    return card;
}

} // namespace lightcone::window
