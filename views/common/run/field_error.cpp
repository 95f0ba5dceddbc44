#include "views/common/run/field_error.h"

#include "engine/core/time.h"
#include "views/common/run/error_text.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QFormLayout>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QStyle>

namespace lightcone::common::run {

namespace {

constexpr auto errorLabelProperty = "errorLabel";

QLayout* layoutContaining(const QWidget& widget)
{
    for (auto* layout : widget.parentWidget()->findChildren<QLayout*>()) {
        if (layout->indexOf(&widget) >= 0) {
            return layout;
        }
    }
    return nullptr;
}

QLabel* addErrorLabel(QWidget& field)
{
    auto* label = new QLabel(field.parentWidget());
    label->setObjectName(QStringLiteral("fieldError"));
    label->setProperty("kind", "bad");
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    // A very long word must not widen the form. A minimum width of 1 would also prevent that, but a
    // form would then reserve one line for each word.
    auto policy = label->sizePolicy();
    policy.setHorizontalPolicy(QSizePolicy::Ignored);
    label->setSizePolicy(policy);
    QObject::connect(&field, &QObject::destroyed, label, &QObject::deleteLater);
    auto* layout = layoutContaining(field);
    int index = layout != nullptr ? layout->indexOf(&field) : 0;
    // If the field shares a row with a button, the label goes below that row.
    if (auto* line = qobject_cast<QHBoxLayout*>(layout)) {
        if (auto* outer = qobject_cast<QLayout*>(line->parent())) {
            layout = outer;
            index = outer->indexOf(line);
        } else {
            layout = layoutContaining(*line->parentWidget());
            index = layout != nullptr ? layout->indexOf(line->parentWidget()) : 0;
        }
    }
    if (auto* form = qobject_cast<QFormLayout*>(layout)) {
        int row = 0;
        QFormLayout::ItemRole role{};
        form->getItemPosition(index, &row, &role);
        form->insertRow(row + 1, QString(), label);
    } else if (auto* column = qobject_cast<QBoxLayout*>(layout)) {
        column->insertWidget(index + 1, label);
    }
    label->show();
    return label;
}

void removeErrorLabel(QLabel* label)
{
    if (auto* form = qobject_cast<QFormLayout*>(layoutContaining(*label))) {
        form->removeRow(label);
    } else {
        delete label;
    }
}

class ValidatingInputDialog final : public QInputDialog
{
public:
    ValidatingInputDialog(QWidget* parent, std::string protocol, TextCheck check)
        : QInputDialog(parent)
        , m_protocol(std::move(protocol))
        , m_check(std::move(check))
    {
    }

    void done(int result) override
    {
        const auto text = textValue().trimmed().toStdString();
        const auto error = result == Accepted && !text.empty() ? m_check(text) : std::nullopt;
        if (!error) {
            QInputDialog::done(result);
        } else if (auto* field = inputField()) {
            setFieldError(*field, errorMessage(*error, m_protocol));
            field->setFocus();
        }
    }

private:
    [[nodiscard]] QWidget* inputField() const
    {
        if (comboBoxItems().isEmpty()) {
            return findChild<QLineEdit*>();
        }
        return findChild<QComboBox*>();
    }

    std::string m_protocol;
    TextCheck m_check;
};

/// Runs and deletes the dialog. Returns the entered text, or an empty string if the user cancels.
/// The dialog may be deleted together with its parent while it runs.
QString acceptedText(const QPointer<QInputDialog>& dialog, const QString& title,
                     const QString& label)
{
    dialog->setWindowTitle(title);
    dialog->setLabelText(label);
    const bool accepted = dialog->exec() == QDialog::Accepted;
    auto text = accepted && dialog ? dialog->textValue().trimmed() : QString();
    delete dialog.data();
    return text;
}

} // namespace

void setFieldError(QWidget& field, const QString& message)
{
    auto* label = field.property(errorLabelProperty).value<QLabel*>();
    if (message.isEmpty() && label == nullptr) {
        return;
    }
    if (message.isEmpty()) {
        removeErrorLabel(label);
        field.setProperty(errorLabelProperty, {});
    } else {
        label = label != nullptr ? label : addErrorLabel(field);
        label->setText(message);
        field.setProperty(errorLabelProperty, QVariant::fromValue(label));
    }
    field.setAccessibleDescription(message);
    field.setProperty("wrong", !message.isEmpty());
    field.style()->unpolish(&field);
    field.style()->polish(&field);
}

QString askValidText(QWidget* parent, const QString& title, const QString& label,
                     const QString& proposal, const TextCheck& check)
{
    auto* dialog = new ValidatingInputDialog(parent, {}, check);
    dialog->setTextValue(proposal);
    return acceptedText(dialog, title, label);
}

QString askValidItem(QWidget* parent, const QString& title, const QString& label,
                     const QStringList& proposals, const std::string& protocol,
                     const TextCheck& check)
{
    auto* dialog = new ValidatingInputDialog(parent, protocol, check);
    if (!proposals.isEmpty()) {
        dialog->setComboBoxItems(proposals);
        dialog->setComboBoxEditable(true);
    }
    dialog->setTextValue(proposals.value(0));
    return acceptedText(dialog, title, label);
}

QString askDuration(QWidget* parent, const QString& title, const QString& label,
                    const QString& proposal)
{
    return askValidText(parent, title, label, proposal,
                        [](const std::string& text) { return errorOf(parseDuration(text)); });
}

} // namespace lightcone::common::run
