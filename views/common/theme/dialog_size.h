#pragma once

#include <QDialog>
#include <QLayout>

#include <algorithm>

namespace lightcone::common::theme {

/// Enlarges a dialog when a text needs more lines, instead of squeezing its fields.
inline void growToFitContents(QDialog& dialog)
{
    if (dialog.isVisible()) {
        dialog.layout()->activate();
        const auto requested = dialog.layout()->totalHeightForWidth(dialog.width());
        dialog.resize(dialog.width(), std::max(dialog.height(), requested));
    }
}

} // namespace lightcone::common::theme
