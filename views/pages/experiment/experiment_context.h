#pragma once

#include "engine/search/experiment/module.h"
#include "views/common/theme/text.h"
#include "views/common/theme/theme.h"

#include <QLabel>

namespace lightcone::pages::experiment {

using ResultsPtr = std::shared_ptr<const search::experiment::ExperimentResults>;

/// The objects that the widgets of the experiment page share.
struct ExperimentContext
{
    const common::theme::Theme& theme;
    const search::experiment::Module& engine;
    search::experiment::TextTranslator language;
};

inline QLabel* plainLabel(const char* kind, const QString& text = {})
{
    auto* label = new QLabel(text);
    label->setProperty("kind", kind);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    label->setMinimumWidth(1); // a very long word must not widen the column
    return label;
}

} // namespace lightcone::pages::experiment
